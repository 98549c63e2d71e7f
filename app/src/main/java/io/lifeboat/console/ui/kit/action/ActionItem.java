package io.lifeboat.console.ui.kit.action;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * A cluster command as shown on a button or in the palette.
 *
 * @param id a stable id, for tests and styles
 * @param refusal why it cannot be done now, or null
 * @param preview what will happen, in one line
 */
public record ActionItem(
    String id, Text name, Command command, @Nullable Text refusal, Text preview) {

  public boolean isPossible() {
    return refusal == null;
  }

  /** The reason for a refusal, or else the preview. */
  public Text statusText() {
    return refusal == null ? preview : refusal;
  }
}
