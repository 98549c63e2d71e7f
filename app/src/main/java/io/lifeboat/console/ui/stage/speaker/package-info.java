/** The speaker's window next to the stage. */
@NullMarked
package io.lifeboat.console.ui.stage.speaker;

import org.jspecify.annotations.NullMarked;
