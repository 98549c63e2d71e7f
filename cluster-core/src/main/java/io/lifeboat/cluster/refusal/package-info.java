/** Why a command is impossible in a state of the cluster. */
@NullMarked
package io.lifeboat.cluster.refusal;

import org.jspecify.annotations.NullMarked;
