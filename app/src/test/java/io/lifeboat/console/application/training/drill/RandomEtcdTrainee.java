package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.JsonMappers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Solves a drill with etcdctl, with {@link Blunders} mixed in. It starts and stops members by the
 * commands that {@code lifeboat member} sends, because each of those would start a JVM.
 */
final class RandomEtcdTrainee {
  private static final List<NodeId> THREE = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));

  /** etcd refuses a new member until the others have been connected for five seconds. */
  private static final int RETRY_SECONDS = 8;

  private static final List<String> FLAGS =
      List.of(
          "--pre-vote=false",
          "--strict-reconfig-check=false",
          "--quota-backend-bytes=4000000000",
          "--metrics=extensive");

  private final RandomPlay.Stage stage;
  private final OracleWitness witness;
  private final Etcdctl etcdctl;
  private final Blunders blunders;
  private final List<Runnable> steps = new ArrayList<>();

  RandomEtcdTrainee(RandomPlay.Stage stage) {
    this.stage = stage;
    this.witness = stage.witness();
    this.etcdctl = new Etcdctl(witness);
    this.blunders = new Blunders(stage, this::carryOut);
  }

  /** Returns the notes on its mistakes. */
  List<String> play() {
    String snapshot = Path.of(etcdctl.setUp().directory(), "backup.db").toString();
    witness.await(10, () -> type("snapshot", "save", snapshot));
    witness.await(60, () -> witness.malfunction().isPresent() && stage.isQuietFor(2));
    if (stage.session().drill().id().equals("etcd-growth")) {
      awaitSteadyWriter();
    }
    stage.inspection().takeInventory();
    plan(witness.malfunction().orElseThrow().nodes(), snapshot);
    for (int left = stage.random().nextInt(1, 3); left > 0; left--) {
      steps.add(stage.random().nextInt(steps.size() + 1), this::blunder);
    }
    if (blunders.isOneIn(2)) {
      steps.add(this::changeFlag);
    }
    steps.forEach(Runnable::run);
    return blunders.notes();
  }

  private void plan(List<NodeId> faulty, String snapshot) {
    String drill = stage.session().drill().id();
    switch (drill) {
      case "etcd-first-look" -> {
        planTyping("put", "drill/leader", contact().orElseThrow().value());
        planTyping("put", "drill/sick", faulty.getFirst().value());
        planCommand(new NemesisCommand.KillNode(faulty.getFirst(), 0));
        planStart(faulty.getFirst());
      }
      case "etcd-slow-disk", "etcd-starved-host" -> {
        planHandover(faulty);
        planReplacement(faulty.getFirst(), NodeId.of(4));
      }
      case "etcd-slow-link", "etcd-one-way-link" -> planHandover(faulty);
      case "etcd-expired-certificate" -> planCommand(new OperatorCommand.RenewCertificates());
      case "etcd-growth" -> {
        String busiest =
            etcdctl
                .run(
                    contact().orElseThrow(),
                    "get",
                    "apps/",
                    "--prefix",
                    "--keys-only",
                    "--sort-by=VERSION",
                    "--order=DESCEND",
                    "--limit=1")
                .orElseThrow();
        planTyping("put", "drill/stop", busiest.substring(0, busiest.lastIndexOf('/')));
        planTyping("compact", "--physical", revision());
        planTyping("defrag", "--cluster");
      }
      case "etcd-dead-member", "etcd-torn-database" ->
          planReplacement(faulty.getFirst(), NodeId.of(4));
      case "etcd-already-bootstrapped" -> planReplacement(faulty.getFirst(), faulty.getFirst());
      case "etcd-corrupt-member" -> {
        planTyping("put", "drill/corrupt", faulty.getFirst().value());
        boolean overwrites = blunders.isOneIn(2);
        if (overwrites) {
          steps.add(() -> overwrite(faulty.getFirst()));
        }
        if (!overwrites || blunders.isOneIn(3)) {
          planCommand(new OperatorCommand.StopNode(faulty.getFirst()));
          planReplacement(faulty.getFirst(), faulty.getFirst());
        }
      }
      case "etcd-nospace" -> {
        planTyping("compact", "--physical", revision());
        planTyping("defrag", "--cluster");
        planTyping("alarm", "disarm");
      }
      case "etcd-lost-quorum" -> {
        planCommand(new OperatorCommand.StopNode(NodeId.of(1)));
        planStart(NodeId.of(1), "--force-new-cluster");
        faulty.forEach(this::planJoin);
      }
      case "etcd-snapshot" -> {
        steps.add(() -> THREE.forEach(node -> stage.give(new OperatorCommand.StopNode(node))));
        THREE.forEach(node -> planRestore(node, snapshot));
      }
      default -> throw new IllegalArgumentException("no solution for " + drill);
    }
  }

  /** Its values stay the same once each key has been written at the steady rate. */
  private void awaitSteadyWriter() {
    witness.await(
        60, () -> witness.all(Fact.FaultChanged.class).getLast().phase() == FaultPhase.VERIFIED);
    witness.await(4, () -> false);
  }

  private void planHandover(List<NodeId> faulty) {
    planCommand(
        new OperatorCommand.TransferLeadership(
            THREE.stream().filter(node -> !faulty.contains(node)).findFirst().orElseThrow()));
  }

  private void planReplacement(NodeId old, NodeId next) {
    planCommand(new OperatorCommand.RemoveNode(old));
    planJoin(next);
  }

  private void planJoin(NodeId node) {
    planCommand(new OperatorCommand.AddNode(node));
    planStart(node, "--initial-cluster-state=existing", "--data-dir=" + node + "-new");
  }

  private void planRestore(NodeId node, String snapshot) {
    String peers =
        THREE.stream()
            .map(each -> each + "=" + etcdctl.member(each).peerUrl())
            .collect(Collectors.joining(","));
    List<String> words =
        new ArrayList<>(
            List.of(
                "snapshot",
                "restore",
                snapshot,
                "--name=" + node,
                "--data-dir=" + Path.of(etcdctl.setUp().directory(), node + "-restored"),
                "--initial-cluster=" + peers,
                "--initial-advertise-peer-urls=" + etcdctl.member(node).peerUrl()));
    if (etcdctl.runOffline("snapshot", "restore", "--help").orElseThrow().contains("--bump-")) {
      words.addAll(List.of("--bump-revision=1000000000", "--mark-compacted"));
    }
    var _ = etcdctl.runOffline(words.toArray(String[]::new)).orElseThrow();
    planStart(node, "--data-dir=" + node + "-restored");
  }

  private void planStart(NodeId node, String... flags) {
    planCommand(new OperatorCommand.StartWithFlags(node, List.of(flags)));
  }

  private void planCommand(Command command) {
    boolean changesMembers =
        command instanceof OperatorCommand.AddNode || command instanceof OperatorCommand.RemoveNode;
    steps.add(() -> {
      if (!blunders.spoils(command)) {
        long limit = witness.now() + RETRY_SECONDS * Oracle.SECOND;
        while (!carryOut(command) && changesMembers && witness.now() < limit) {
          witness.await(1, () -> false);
        }
      }
    });
  }

  private void planTyping(String... words) {
    steps.add(() -> {
      if (!blunders.omits(words[0])) {
        type(words);
      }
    });
  }

  /** After the compaction, the members' hashes are equal again. */
  private void overwrite(NodeId node) {
    witness
        .wrongKey(node)
        .ifPresent(key -> {
          blunders.note("overwrites " + key);
          type("put", key, witness.rightValue(key));
          type("compact", "--physical", revision());
        });
  }

  /** A start's flags replace those of the last one, so a start without any sets them back. */
  private void changeFlag() {
    NodeId node = blunders.anyOf(witness.voters());
    blunders.give(new OperatorCommand.StopNode(node));
    blunders.give(new OperatorCommand.StartWithFlags(node, List.of(blunders.anyOf(FLAGS))));
    if (blunders.isOneIn(3)) {
      witness.await(3, () -> false);
      blunders.give(new OperatorCommand.StopNode(node));
      blunders.give(new OperatorCommand.StartNode(node));
    }
  }

  private void blunder() {
    if (stage.random().nextBoolean()) {
      blunders.commit(blunders.anyOf(blunders.onMembers()));
      return;
    }
    // The load has many more keys than the others, so the owner is drawn first.
    List<String> keys =
        contact().flatMap(etcdctl::readAll).orElse(Map.of()).keySet().stream()
            .filter(key -> !key.matches("drill/(leader|sick|corrupt)"))
            .toList();
    List<String> owners =
        keys.stream().map(key -> key.replaceFirst("\\W.*", "")).distinct().toList();
    if (owners.isEmpty()) {
      return;
    }
    String owner = blunders.anyOf(owners);
    String key = blunders.anyOf(keys.stream().filter(each -> each.startsWith(owner)).toList());
    String line =
        blunders.anyOf(
            List.of(
                "del " + key,
                "del --prefix " + owner,
                "put " + key + " typo",
                "put note hello",
                "compact " + revision(),
                "alarm disarm"));
    blunders.note(line + (type(line.split(" ", -1)) ? "" : " failed"));
    stage.inspection().takeSample();
  }

  private boolean carryOut(Command command) {
    return switch (command) {
      case OperatorCommand.AddNode(NodeId node, String _) ->
          type("member", "add", node.value(), "--peer-urls=" + etcdctl.member(node).peerUrl());
      case OperatorCommand.RemoveNode(NodeId node) -> type("member", "remove", id(node));
      case OperatorCommand.TransferLeadership(NodeId node) -> type("move-leader", id(node));
      case OperatorCommand.StartNode(NodeId node) ->
          stage.give(new OperatorCommand.StartWithFlags(node, List.of()));
      default -> stage.give(command);
    };
  }

  private String id(NodeId node) {
    return Objects.requireNonNullElse(etcdctl.member(node).id(), "unknown");
  }

  private String revision() {
    return contact()
        .flatMap(node -> etcdctl.run(node, "get", "any", "--consistency=s", "-w", "json"))
        .map(json -> JsonMappers.ONE_LINE.readTree(json).at("/header/revision").toString())
        .orElse("1");
  }

  private Optional<NodeId> contact() {
    return OracleInspection.leader(stage.cluster());
  }

  private boolean type(String... words) {
    return contact().flatMap(node -> etcdctl.run(node, words)).isPresent();
  }
}
