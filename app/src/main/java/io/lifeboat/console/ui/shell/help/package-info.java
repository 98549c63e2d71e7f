/** The help: the primer, the glossary and the keys. */
@NullMarked
package io.lifeboat.console.ui.shell.help;

import org.jspecify.annotations.NullMarked;
