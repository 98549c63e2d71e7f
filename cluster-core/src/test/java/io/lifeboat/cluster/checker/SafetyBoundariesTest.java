package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.checker.Facts.N1;
import static io.lifeboat.cluster.checker.Facts.N2;
import static io.lifeboat.cluster.checker.Facts.digest;
import static io.lifeboat.cluster.checker.SafetyProperty.LEADER_COMPLETENESS;
import static io.lifeboat.cluster.checker.SafetyProperty.LOG_MATCHING;
import static io.lifeboat.cluster.checker.SafetyProperty.STATE_MACHINE_SAFETY;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TermRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The single entries and facts on which a verdict turns, which random histories rarely hit. */
class SafetyBoundariesTest {
  private static final Fact ELECTED = new Fact.LeaderElected(N2, 2);
  private static final Fact COMMITTED_FIVE = new Fact.LeaderReady(N1, 1, 5);

  private static SafetyChecker check(Fact... facts) {
    SafetyChecker checker = SafetyChecker.start();
    for (int i = 0; i < facts.length; i++) {
      checker = checker.next(Facts.at(i + 1L, i * 1_000L, facts[i]));
    }
    return checker;
  }

  private static Verdict verdict(SafetyProperty property, Fact... facts) {
    return check(facts).finding(property).verdict();
  }

  /** A log from this index on, with one digit for the term of each entry. */
  private static Fact log(NodeId node, long first, String terms) {
    List<TermRun> runs = new ArrayList<>();
    for (int i = 0; i < terms.length(); i++) {
      if (i == 0 || terms.charAt(i) != terms.charAt(i - 1)) {
        runs.add(new TermRun(first + i, Character.digit(terms.charAt(i), 10)));
      }
    }
    return new Fact.LogShape(node, first, first + terms.length() - 1, first - 1, runs);
  }

  private static Fact applied(NodeId node, long index) {
    return new Fact.NodeLevels(node, 3, null, index, index, index);
  }

  @ParameterizedTest
  @CsvSource({"5, BROKEN", "6, NOT_KNOWN"})
  void firstEntryOfLeaderMustFollowAllCommittedOnes(long first, Verdict expected) {
    Fact ready = new Fact.LeaderReady(N2, 2, first);

    assertThat(verdict(LEADER_COMPLETENESS, COMMITTED_FIVE, ready)).isEqualTo(expected);
    assertThat(verdict(LEADER_COMPLETENESS, ready, COMMITTED_FIVE)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "5, 12, HOLDS",
    "5, 22, BROKEN",
    "6, 2, NOT_KNOWN",
    "3, 12, BROKEN",
    "4, 11, NOT_KNOWN"
  })
  void logOfLaterLeaderMustHaveCommittedEntry(long first, String terms, Verdict expected) {
    assertThat(verdict(LEADER_COMPLETENESS, COMMITTED_FIVE, ELECTED, log(N2, first, terms)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"2, BROKEN", "3, NOT_KNOWN"})
  void logCountsOnlyWhileItsNodeLeads(long term, Verdict expected) {
    Fact advanced = new Fact.TermAdvanced(N2, term);

    assertThat(verdict(LEADER_COMPLETENESS, COMMITTED_FIVE, ELECTED, advanced, log(N2, 5, "2")))
        .isEqualTo(expected);
  }

  @Test
  void logsMatchOnlyIfAnotherNodeAgrees() {
    assertThat(verdict(LOG_MATCHING, log(N1, 1, "11"), log(N1, 1, "112")))
        .isEqualTo(Verdict.NOT_KNOWN);
    assertThat(verdict(LOG_MATCHING, log(N1, 1, "11"), log(N2, 1, "112"))).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void entriesThatWereAppliedInSeveralStepsAreAllCompared() {
    SafetyChecker checker =
        check(
            applied(N1, 1),
            log(N1, 1, "1"),
            applied(N1, 3),
            log(N1, 1, "111"),
            applied(N2, 3),
            log(N2, 1, "112"));

    assertThat(checker.finding(STATE_MACHINE_SAFETY).verdict()).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void countsEachBrokenProperty() {
    assertThat(
            check(
                    COMMITTED_FIVE,
                    new Fact.LeaderReady(N2, 2, 5),
                    log(N1, 1, "13"),
                    log(N2, 1, "23"),
                    digest(N1, 7, "aa"),
                    digest(N2, 7, "bb"))
                .violations())
        .isEqualTo(3);
  }

  static Stream<Fact> newHistories() {
    return Stream.of(
        new Fact.QuorumRecovered(N2, 4, List.of(N1), 0, "kept", null),
        new Fact.HistoryRestarted(N2, HistoryOrigin.SNAPSHOT));
  }

  @ParameterizedTest
  @MethodSource("newHistories")
  void newHistoryMayUseIndicesAgain(Fact restart) {
    Fact[] facts = {
      COMMITTED_FIVE,
      digest(N1, 7, "aa"),
      restart,
      new Fact.LeaderReady(N2, 2, 5),
      digest(N2, 7, "bb")
    };
    DigestAgreement digests = new DigestAgreement();
    Facts.feed(digests::accept, facts);

    assertThat(check(facts).violations()).isZero();
    assertThat(digests.result().verdict()).isNotEqualTo(Verdict.BROKEN);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "0, 1,", "2, 1, 2"})
  void unreadableKeyLeavesLossNotKnownUnlessOneWasFound(long found, long unreadable, Long known) {
    WriteAudit audit = new WriteAudit(9, 0, found, found, unreadable, 0, 0, List.of());

    assertThat(audit.lostIfKnown()).isEqualTo(known);
    assertThat(audit.doubledIfKnown()).isEqualTo(known);
  }
}
