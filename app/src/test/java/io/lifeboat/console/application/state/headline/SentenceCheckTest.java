package io.lifeboat.console.application.state.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check finds a planted false sentence of each kind. */
class SentenceCheckTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  /** n1 leads, and n2 is dead, so one more of the five may fail. */
  private final Facts facts =
      Facts.healthy(5)
          .pause(5_000)
          .fault("f1", FaultKind.KILL, 2, FaultPhase.INJECTING, null)
          .killed(2)
          .load(4, Served.REFUSED);

  private final SentenceCheck check = SentenceCheck.after(facts.records());

  static Stream<Text> falseHeadlines() {
    return Stream.of(
        Text.of(HeadlineMsg.NORMAL, N1, 5, 5),
        Text.of(HeadlineMsg.ELECTED_UNTIMED, N2),
        Text.of(HeadlineMsg.GOES_ON, 2),
        Text.of(HeadlineMsg.CLIENTS_SERVED),
        Text.of(HeadlineMsg.CLIENTS_SERVED_AGAIN, Duration.ofSeconds(2)),
        Text.of(HeadlineMsg.CLIENTS_STALE),
        Text.of(HeadlineMsg.CLIENTS_SHARE, 50),
        Text.of(HeadlineMsg.CLIENTS_WAITING),
        Text.of(HeadlineMsg.CLIENTS_WAITING_AND_MISSED),
        Text.of(HeadlineMsg.CLIENTS_READS_ONLY),
        Text.of(HeadlineMsg.CLIENTS_NOT_KNOWN),
        Text.of(HeadlineMsg.CLIENTS_IDLE),
        Text.of(HeadlineMsg.INTACT_COPIES, 1),
        Text.of(HeadlineMsg.GOES_ON_NO_MARGIN),
        Text.of(HeadlineMsg.NO_QUORUM, 2, 5, 3),
        Text.of(HeadlineMsg.LOST_KILL, N1),
        Text.of(HeadlineMsg.LOST_UNKNOWN, N1));
  }

  @Test
  void acceptsActualConsoleMessages() {
    assertThat(check.untrue()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("falseHeadlines")
  void detectsFalseHeadline(Text sentence) {
    check.headline(new Headline(sentence, facts.fold().state().nowMicros(), false, null));

    assertThat(check.untrue()).hasSize(1);
  }

  @Test
  void detectsDurabilityClaimAfterSafetyViolation() {
    SentenceCheck broken = SentenceCheck.after(facts.ready(3, 1).records());

    broken.headline(new Headline(Text.of(HeadlineMsg.WRITES_KEPT), null, false, null));

    assertThat(broken.untrue()).anyMatch(claim -> claim.startsWith("No acknowledged write"));
  }

  @Test
  void detectsFalseStatus() {
    check.status(new ServiceState(ServiceStatus.UP, N2, 1, true, 5, 5, 3, 2, true, null));
    check.status(new ServiceState(ServiceStatus.UP, null, 1, false, 5, 4, 3, 1, true, null));

    assertThat(check.untrue()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void detectsFalsePreview(int margin) {
    check.promised(new KillNode(N2, 0), margin, facts.state());

    assertThat(check.untrue()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"BAD_VOTE", "[DigestGroup[digest=1]]", "quorum-margin-zero/cluster", "c3 Unlock"})
  void detectsLeakedInternalName(String name) {
    check.words(Text.of(FactsMsg.DETAIL, name));

    assertThat(check.untrue()).hasSize(1);
  }
}
