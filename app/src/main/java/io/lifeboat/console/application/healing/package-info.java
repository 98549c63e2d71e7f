/** Returns the cluster to normal: finds the differences and the commands that correct them. */
@NullMarked
package io.lifeboat.console.application.healing;

import org.jspecify.annotations.NullMarked;
