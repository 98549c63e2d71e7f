/** The tour for new users. */
@NullMarked
package io.lifeboat.console.application.training.tour;

import org.jspecify.annotations.NullMarked;
