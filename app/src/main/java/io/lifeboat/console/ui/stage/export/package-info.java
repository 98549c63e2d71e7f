/** Clicks through a talk, and takes pictures of the stage. */
@NullMarked
package io.lifeboat.console.ui.stage.export;

import org.jspecify.annotations.NullMarked;
