/** The page of an etcd cluster. */
@NullMarked
package io.lifeboat.console.ui.pages.hosts.etcd;

import org.jspecify.annotations.NullMarked;
