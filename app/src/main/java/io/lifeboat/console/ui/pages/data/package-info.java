/** The Data page, with its tabs for files, backups and checksums. */
@NullMarked
package io.lifeboat.console.ui.pages.data;

import org.jspecify.annotations.NullMarked;
