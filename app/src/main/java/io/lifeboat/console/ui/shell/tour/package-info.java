/** The guided tour. */
@NullMarked
package io.lifeboat.console.ui.shell.tour;

import org.jspecify.annotations.NullMarked;
