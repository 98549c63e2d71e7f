/** The Hosts and Security panels. */
@NullMarked
package io.lifeboat.console.ui.pages.hosts;

import org.jspecify.annotations.NullMarked;
