/** The client sessions that find a leader and apply each command once. Engines may share them. */
@NullMarked
package io.lifeboat.cluster.engine.session;

import org.jspecify.annotations.NullMarked;
