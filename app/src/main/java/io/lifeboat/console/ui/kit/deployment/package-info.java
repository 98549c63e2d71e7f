/** What the pages about hosts, members and security are built from. */
@NullMarked
package io.lifeboat.console.ui.kit.deployment;

import org.jspecify.annotations.NullMarked;
