/** Real etcd: its members as processes, a proxy between them, and a client (decision 31). */
@NullMarked
package io.lifeboat.cluster.engine.etcd;

import org.jspecify.annotations.NullMarked;
