/** A recorded talk as one HTML file. */
@NullMarked
package io.lifeboat.console.application.training.export;

import org.jspecify.annotations.NullMarked;
