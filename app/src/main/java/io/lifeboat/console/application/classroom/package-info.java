/** A live class: every trainee plays the instructor's drill on a cluster of their own. */
@NullMarked
package io.lifeboat.console.application.classroom;

import org.jspecify.annotations.NullMarked;
