/** What clients got: the outcome of every request that was due. */
@NullMarked
package io.lifeboat.cluster.account;

import org.jspecify.annotations.NullMarked;
