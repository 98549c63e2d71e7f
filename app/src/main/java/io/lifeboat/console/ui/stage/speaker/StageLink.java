package io.lifeboat.console.ui.stage.speaker;

import io.lifeboat.console.application.training.speaker.NextClick;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.shell.frame.OverlayLayer;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.StageKeys;
import java.util.function.Supplier;
import javafx.scene.Scene;

/**
 * What the speaker's window needs of the stage. Each cluster of a talk has a new one.
 *
 * @param scene the stage's scene
 * @param overlays what the view shows in place of the stage while it is open
 * @param savePicture saves the stage's picture
 */
public record StageLink(
    Scene scene,
    OverlayLayer overlays,
    Display display,
    Presentation presentation,
    StageKeys keys,
    Runnable savePicture,
    Runnable editTalk,
    Supplier<NextClick.Cover> cover,
    I18n i18n,
    Appearance appearance) {}
