/** What every view gets from its window. */
@NullMarked
package io.lifeboat.console.ui.kit.context;

import org.jspecify.annotations.NullMarked;
