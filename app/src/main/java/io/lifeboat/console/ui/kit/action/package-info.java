/** The cluster actions, each with a name, a preview and a reason when refused. */
@NullMarked
package io.lifeboat.console.ui.kit.action;

import org.jspecify.annotations.NullMarked;
