/** The dialogs that ask for a file. */
@NullMarked
package io.lifeboat.console.ui.kit.files;

import org.jspecify.annotations.NullMarked;
