/** Views of the replicated logs and the related consensus state. */
@NullMarked
package io.lifeboat.console.ui.pages.data.log;

import org.jspecify.annotations.NullMarked;
