/** Views for injecting faults and listing the active ones. */
@NullMarked
package io.lifeboat.console.ui.side.faults;

import org.jspecify.annotations.NullMarked;
