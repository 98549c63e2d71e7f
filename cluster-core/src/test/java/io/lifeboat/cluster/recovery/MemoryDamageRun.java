package io.lifeboat.cluster.recovery;

import static io.lifeboat.cluster.runtime.ClusterWaits.await;
import static io.lifeboat.cluster.runtime.ClusterWaits.pause;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One run of a campaign against memory: a real cluster under load, and one replica's value changed
 * silently, or one write applied wrongly by it. Chosen by the seed.
 */
final class MemoryDamageRun {
  private static final Pattern KEY =
      Pattern.compile(" for (\\S+?)(?: instead of|, but the log has) ");
  private static final int READS = 20;

  /** The values of the load are digits and dots; a dot with one bit changed is a slash. */
  private static final String WRONG = "/";

  /** The load never writes it. A later write would correct the value and cancel the repair. */
  private static final String MISAPPLIED_KEY = "ledger";

  private final long seed;
  private final Random random;
  private final int size;
  private final boolean silent;
  private final TimeMode time;
  private String trouble = "";

  /**
   * What became of it.
   *
   * @param found what came upon it first; null for nothing
   * @param judged whether nobody but the damaged replica was called wrong
   * @param served how many answers held the changed value
   */
  record Result(
      long seed,
      int nodes,
      boolean silent,
      boolean leader,
      @Nullable String found,
      boolean judged,
      long served,
      long detectMs,
      boolean rebuilt,
      long repairMs,
      long acknowledged,
      long lost,
      boolean agree,
      String trouble) {

    boolean isGood() {
      boolean caught = found != null && judged && rebuilt;
      return caught && served == 0 && lost == 0 && agree && trouble.isEmpty();
    }

    String row() {
      return "| %d | %d | %s | %s | %s | %s | %d | %d | %s | %d | %d | %d | %s |"
          .formatted(
              seed,
              nodes,
              silent ? "silent change" : "wrongly applied",
              leader ? "leader" : "follower",
              found,
              judged ? "yes" : "NO",
              served,
              detectMs,
              rebuilt ? "REBUILD" : "none",
              repairMs,
              acknowledged,
              lost,
              (agree ? "" : "digests differ ") + trouble);
    }

    static String head() {
      return """
      | seed | nodes | damage | who | found by | judged right | served | ms to detect | repair | ms to repair | acknowledged | lost | |
      |---|---|---|---|---|---|---|---|---|---|---|---|---|\
      """;
    }
  }

  MemoryDamageRun(long seed, TimeMode time) {
    this.seed = seed;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.size = seed % 3 == 0 ? 5 : 3;
    this.silent = seed % 2 == 0;
    this.time = time;
  }

  Result run() throws Exception {
    ClusterConfig config =
        ClusterConfig.defaults(seed)
            .withSize(size)
            .withTime(time)
            .withWorkload(new WorkloadSettings(true, 200, 60, 200, 60, null));
    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      FactWatch watch = new FactWatch(cluster);
      await(cluster, cluster.start());
      NodeId first = watch.awaitLeaderAfter(0).node();
      watch.await(Fact.FirstWriteAcknowledged.class, ack -> true);
      submit(cluster, new SwitchCommand.SetSwitch(SwitchName.AUTO_REPAIR, true));
      boolean leader = random.nextInt(2) == 0;
      NodeId node = leader ? first : FactWatch.otherThan(first, size);
      pause(cluster, 1_500 + random.nextInt(1_500));
      return damaged(cluster, watch, node, leader);
    }
  }

  private Result damaged(EmbeddedCluster cluster, FactWatch watch, NodeId node, boolean leader)
      throws Exception {
    long before = watch.lastSequence();
    if (silent) {
      submit(cluster, new NemesisCommand.ChangeState(node, "", false, null));
    } else {
      submit(cluster, new NemesisCommand.ApplyWrongly(node, false, MISAPPLIED_KEY));
      submit(cluster, new OperatorCommand.ClientWrite(MISAPPLIED_KEY, "1250"));
    }
    FactRecord verified =
        watch
            .pollAfter(
                before,
                f -> f instanceof Fact.FaultChanged c && c.phase() == FaultPhase.VERIFIED,
                10_000)
            .orElseThrow();
    Matcher words =
        KEY.matcher(String.valueOf(((Fact.FaultChanged) verified.fact()).explanation()));
    String key = words.find() ? words.group(1) : "";
    long served = silent && random.nextBoolean() ? wrongAnswers(cluster, node, key) : 0;
    if (!silent) {
      pause(cluster, random.nextInt(300));
      submit(cluster, new OperatorCommand.CompareReplicas());
    }
    Optional<FactRecord> found = watch.pollAfter(before, f -> isAbout(f, node, key), 45_000);
    Optional<FactRecord> rebuilt =
        found.isEmpty()
            ? Optional.empty()
            : watch.pollAfter(
                before,
                f ->
                    f instanceof Fact.RepairChanged r
                        && r.node().equals(node)
                        && r.repair() == RepairKind.REBUILD
                        && r.phase() == RepairPhase.COMPLETED,
                60_000);
    if (rebuilt.isEmpty()) {
      trouble +=
          watch.seen().stream()
              .map(FactRecord::fact)
              .filter(f -> f instanceof Fact.RepairChanged || f instanceof Fact.RepairWaiting)
              .toList();
    }
    served += silent ? wrongAnswers(cluster, node, key) : 0;
    pause(cluster, random.nextInt(1_000));
    submit(cluster, new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));
    WriteAudit audit = await(cluster, cluster.auditWrites());
    if (audit.unreadable() > 0) {
      trouble += audit.unreadable() + " keys could not be read ";
    }
    long compared = watch.lastSequence();
    submit(cluster, new OperatorCommand.CompareReplicas());
    boolean agree =
        watch
            .pollAfter(
                compared,
                f -> f instanceof Fact.ReplicasAgree a && a.nodes().size() == size,
                10_000)
            .isPresent();
    boolean judged =
        watch.seen().stream()
            .map(FactRecord::fact)
            .allMatch(f ->
                switch (f) {
                  case Fact.DamageFound d -> d.node().equals(node);
                  case Fact.ReplicasDiffer d -> d.suspects().equals(List.of(node));
                  default -> true;
                });
    return new Result(
        seed,
        size,
        silent,
        leader,
        found
            .map(r -> r.fact() instanceof Fact.DamageFound ? "checksum" : "comparison")
            .orElse(null),
        judged,
        served,
        found.map(r -> Math.max(0, r.atMicros() - verified.atMicros()) / 1_000).orElse(0L),
        rebuilt.isPresent(),
        rebuilt.map(r -> (r.atMicros() - found.orElseThrow().atMicros()) / 1_000).orElse(0L),
        audit.acknowledged(),
        audit.lost() + audit.doubled(),
        agree,
        trouble.strip());
  }

  private static boolean isAbout(Fact fact, NodeId node, String key) {
    return switch (fact) {
      case Fact.DamageFound f ->
          f.node().equals(node)
              && f.occasion() == ScanOccasion.READ
              && f.findings().stream().anyMatch(finding -> finding.file().equals(key));
      case Fact.ReplicasDiffer f -> f.suspects().contains(node);
      default -> false;
    };
  }

  /** Asks the cluster and the replica itself, and counts changed values that come back. */
  private long wrongAnswers(EmbeddedCluster cluster, NodeId node, String key) throws Exception {
    long wrong = 0;
    for (int i = 0; i < READS; i++) {
      for (Command read :
          List.of(
              new OperatorCommand.LocalRead(node, key),
              new OperatorCommand.ClientRead(key, null))) {
        Outcome answer = await(cluster, cluster.submit(read).outcome());
        wrong += answer instanceof Outcome.Ok && answer.detail().contains(WRONG) ? 1 : 0;
      }
    }
    return wrong;
  }

  private void submit(EmbeddedCluster cluster, Command command) throws Exception {
    Outcome outcome;
    try {
      outcome = await(cluster, cluster.submit(command).outcome());
    } catch (TimeoutException e) {
      outcome = new Outcome.Info(Phrase.verbatim("no outcome in 60 s"));
    }
    if (!(outcome instanceof Outcome.Ok)) {
      trouble += command + ": " + outcome.detail() + " ";
    }
  }
}
