package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/** Says why a cluster never offers a command, whoever asks and whatever its nodes do. */
final class Unavailable {
  private Unavailable() {}

  static Optional<Text> reason(Command command, ConsoleState state) {
    return NotOffered.by(state.run().engine(), state.run().deployment().placement(), command)
        .map(reason -> Text.of(FactsMsg.CANNOT_NOT_OFFERED, new Phrases.Key(reason)));
  }
}
