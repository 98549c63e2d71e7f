/** The first tab of the Data page: checksums and values of all replicas. */
@NullMarked
package io.lifeboat.console.ui.pages.data.replicas;

import org.jspecify.annotations.NullMarked;
