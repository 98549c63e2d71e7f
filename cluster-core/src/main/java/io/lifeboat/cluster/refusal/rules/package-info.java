/** The conditions from which the refusals of commands and faults are made. */
@NullMarked
package io.lifeboat.cluster.refusal.rules;

import org.jspecify.annotations.NullMarked;
