package io.lifeboat.console.ui.kit.context;

import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;

/**
 * What the views of one window share.
 *
 * @param display the displayed moment and the selection
 * @param actions previews and submits commands
 */
public record ViewContext(
    Display display, Actions actions, I18n i18n, Appearance appearance, Navigator navigator) {}
