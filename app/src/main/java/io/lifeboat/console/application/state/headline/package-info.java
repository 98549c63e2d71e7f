/** The sentence that says what just happened and why. */
@NullMarked
package io.lifeboat.console.application.state.headline;

import org.jspecify.annotations.NullMarked;
