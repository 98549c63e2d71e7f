/** The page of an etcd cluster. */
@NullMarked
package io.lifeboat.console.ui.etcd;

import org.jspecify.annotations.NullMarked;
