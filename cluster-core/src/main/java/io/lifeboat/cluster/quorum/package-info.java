/** Whether there is a quorum, who has an intact copy, and what a change would leave. */
@NullMarked
package io.lifeboat.cluster.quorum;

import org.jspecify.annotations.NullMarked;
