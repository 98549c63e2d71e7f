/** The Security page: the certificates of the nodes. */
@NullMarked
package io.lifeboat.console.ui.pages.security;

import org.jspecify.annotations.NullMarked;
