/** What the speaker of a talk sees, and on which screen. */
@NullMarked
package io.lifeboat.console.application.training.speaker;

import org.jspecify.annotations.NullMarked;
