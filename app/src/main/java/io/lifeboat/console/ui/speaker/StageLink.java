package io.lifeboat.console.ui.speaker;

import io.lifeboat.console.application.training.speaker.NextClick;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.present.Presentation;
import io.lifeboat.console.ui.present.StageKeys;
import io.lifeboat.console.ui.theme.Appearance;
import java.util.function.Supplier;
import javafx.scene.Scene;

/**
 * What the speaker's window needs of the stage. Each cluster of a talk has a new one.
 *
 * @param scene the stage's scene
 * @param savePicture saves the stage's picture
 */
public record StageLink(
    Scene scene,
    Display display,
    Presentation presentation,
    StageKeys keys,
    Runnable savePicture,
    Supplier<NextClick.Cover> cover,
    I18n i18n,
    Appearance look) {}
