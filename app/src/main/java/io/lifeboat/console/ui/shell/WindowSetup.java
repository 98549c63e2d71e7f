package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.training.authoring.TalkStudio;
import io.lifeboat.console.ui.pages.classroom.ClassControllers;
import org.jspecify.annotations.Nullable;

/**
 * What kind of window is built.
 *
 * @param http the port that the Data page can open, or null
 * @param classroom null in a window without the Class page
 */
public record WindowSetup(
    WindowRole role,
    @Nullable HttpGateway http,
    @Nullable ClassControllers classroom,
    @Nullable TalkStudio talks) {
  public static WindowSetup of(WindowRole role) {
    return new WindowSetup(role, null, null, null);
  }
}
