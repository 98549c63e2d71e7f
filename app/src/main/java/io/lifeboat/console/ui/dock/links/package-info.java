/** Views of the links' traffic, faults and held messages. */
@NullMarked
package io.lifeboat.console.ui.dock.links;

import org.jspecify.annotations.NullMarked;
