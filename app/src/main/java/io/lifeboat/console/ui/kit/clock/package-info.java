/** The controls of the cluster's clock, which the console and the stage share. */
@NullMarked
package io.lifeboat.console.ui.kit.clock;

import org.jspecify.annotations.NullMarked;
