package io.lifeboat.console.ui.kit.action;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commands that one button submits together.
 *
 * @param possible the commands that can be submitted now
 * @param refusal why none of them can, or null
 * @param preview their combined effect, in one line
 */
public record ActionGroup(Text name, List<Command> possible, @Nullable Text refusal, Text preview) {
  public ActionGroup {
    possible = List.copyOf(possible);
  }

  public boolean isPossible() {
    return !possible.isEmpty();
  }

  public Text statusText() {
    return refusal == null ? preview : refusal;
  }
}
