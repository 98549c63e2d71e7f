/** The policy editor: source text, dry run, activation preview and versions. */
@NullMarked
package io.lifeboat.console.ui.pages.degradation.policy;

import org.jspecify.annotations.NullMarked;
