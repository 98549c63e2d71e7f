/** The Class page, for the instructor and for trainees. */
@NullMarked
package io.lifeboat.console.ui.pages.classroom;

import org.jspecify.annotations.NullMarked;
