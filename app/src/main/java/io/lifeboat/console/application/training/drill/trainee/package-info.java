/** Who plays a drill, and what of the cluster that person may see. */
@NullMarked
package io.lifeboat.console.application.training.drill.trainee;

import org.jspecify.annotations.NullMarked;
