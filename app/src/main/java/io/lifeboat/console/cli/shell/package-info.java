/** Runs the user's own shell for a drill, and shares the terminal with it. */
@NullMarked
package io.lifeboat.console.cli.shell;

import org.jspecify.annotations.NullMarked;
