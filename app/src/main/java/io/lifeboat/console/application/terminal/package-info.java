/** Answers the commands that a terminal sends to a running console. */
@NullMarked
package io.lifeboat.console.application.terminal;

import org.jspecify.annotations.NullMarked;
