/** Compares one scenario on several clusters, as a table and as small charts on one time axis. */
@NullMarked
package io.lifeboat.console.ui.pages.comparison;

import org.jspecify.annotations.NullMarked;
