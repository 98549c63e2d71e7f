package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.AccountMsg;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Says what the clients got in a whole run. */
public final class AccountFormatter {
  private AccountFormatter() {}

  /** The outcomes, followed by the requests that were open at the end and the latency. */
  public static List<Text> sentences(AccountSummary account) {
    List<Text> said = new ArrayList<>(outcomes(account));
    long open = account.all().counts().open();
    if (open > 0) {
      said.add(Text.of(AccountMsg.STILL_OPEN, open));
    }
    Long p99Ms = account.all().p99Ms();
    if (p99Ms != null) {
      said.add(Text.of(AccountMsg.LATENCY, p99Ms));
    }
    return said;
  }

  /** The same for a part of a run, whose latencies also say how many answers came late. */
  public static List<Text> sentences(Requests requests) {
    return withLate(sentences(AccountSummary.of(requests)), requests);
  }

  /** The outcomes of a run that may still go on. */
  public static List<Text> outcomesSoFar(ConsoleState state) {
    Requests total = state.client().account().total();
    return total.counts().ended() == 0
        ? List.of(Text.of(ClientsMsg.EMPTY))
        : withLate(outcomes(AccountSummary.of(total)), total);
  }

  /** The served share includes late answers, so they follow it at once. */
  private static List<Text> withLate(List<Text> sentences, Requests requests) {
    List<Text> said = new ArrayList<>(sentences);
    long late = requests.late();
    if (late > 0) {
      said.add(1, Text.of(AccountMsg.LATE, late, Requests.LATE_MS));
    }
    return said;
  }

  /** What became of the requests that have ended. The share that was served comes first. */
  private static List<Text> outcomes(AccountSummary account) {
    RequestCounts all = account.all().counts();
    RequestCounts critical = account.critical().counts();
    List<Text> said = new ArrayList<>(List.of(share(AccountMsg.SERVED, all)));
    if (all.notServed() > 0) {
      said.add(Text.of(AccountMsg.NOT_SERVED, misses(all)));
      if (critical.ended() > 0) {
        said.add(share(AccountMsg.CRITICAL_SERVED, critical));
      }
    }
    if (all.fromReplica() > 0) {
      said.add(Text.of(AccountMsg.FROM_REPLICA, all.fromReplica()));
    }
    return said;
  }

  private static List<Text> misses(RequestCounts counts) {
    return Stream.of(
            Map.entry(AccountMsg.REFUSED, counts.refused()),
            Map.entry(AccountMsg.FAILED, counts.failed()),
            Map.entry(AccountMsg.NOT_KNOWN, counts.notKnown()),
            Map.entry(AccountMsg.NOT_SENT, counts.notSent()))
        .filter(outcome -> outcome.getValue() > 0)
        .map(outcome -> Text.of(outcome.getKey(), outcome.getValue()))
        .toList();
  }

  private static Text share(AccountMsg words, RequestCounts counts) {
    return Text.of(words, counts.answeredPercent(), counts.answered(), counts.ended());
  }
}
