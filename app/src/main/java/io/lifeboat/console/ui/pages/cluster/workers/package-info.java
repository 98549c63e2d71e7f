/** The workers and their ledger, next to the picture of the nodes. */
@NullMarked
package io.lifeboat.console.ui.pages.cluster.workers;

import org.jspecify.annotations.NullMarked;
