/** Controls for replaying a recording and rewinding the live run. */
@NullMarked
package io.lifeboat.console.ui.shell.replay;

import org.jspecify.annotations.NullMarked;
