/** The commands that reach a running console. */
@NullMarked
package io.lifeboat.console.cli.live;

import org.jspecify.annotations.NullMarked;
