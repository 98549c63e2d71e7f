package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the drill's own commands that failed, which a trainee must not see but an author must.
 */
final class RefusedSteps implements FactListener {
  private final Map<CommandId, Command> underWay = new HashMap<>();
  private final List<Text> refusals = new ArrayList<>();

  @Override
  public synchronized void onFact(FactRecord record) {
    if (record.fact() instanceof Fact.CommandRequested request && request.by() == Actor.SCRIPT) {
      underWay.put(request.id(), request.command());
    } else if (record.fact() instanceof Fact.CommandCompleted done) {
      Command command = underWay.remove(done.id());
      if (command != null && done.outcome() instanceof Outcome.Fail fail) {
        refusals.add(
            Text.of(
                RehearsalMsg.REFUSED,
                CommandText.of(command).name(),
                Phrases.toText(fail.explanation())));
      }
    }
  }

  synchronized List<Text> all() {
    return List.copyOf(refusals);
  }
}
