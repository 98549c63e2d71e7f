/** The replicas side by side. */
@NullMarked
package io.lifeboat.console.ui.replicas;

import org.jspecify.annotations.NullMarked;
