/** What is known of a fault without a cluster: its description, and when it is refused. */
@NullMarked
package io.lifeboat.cluster.fault;

import org.jspecify.annotations.NullMarked;
