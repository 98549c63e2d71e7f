/** What the pages Hosts, Security and etcd are built from. */
@NullMarked
package io.lifeboat.console.ui.kit.deployment;

import org.jspecify.annotations.NullMarked;
