/** The alarm banner and the alarm list. */
@NullMarked
package io.lifeboat.console.ui.dock.alarms;

import org.jspecify.annotations.NullMarked;
