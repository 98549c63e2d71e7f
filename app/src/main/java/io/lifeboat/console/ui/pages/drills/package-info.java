/** Views for choosing, playing, reviewing and writing drills. */
@NullMarked
package io.lifeboat.console.ui.pages.drills;

import org.jspecify.annotations.NullMarked;
