package io.lifeboat.console.application.healing;

import static io.lifeboat.console.application.healing.ProbedCluster.ENGLISH;

import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.KillNewMember;
import io.lifeboat.cluster.command.NemesisCommand.TearStore;
import io.lifeboat.cluster.command.NemesisCommand.WipeDisk;
import io.lifeboat.cluster.command.OperatorCommand.AddNode;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.CompactLog;
import io.lifeboat.cluster.command.OperatorCommand.RestartNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.narration.CommandText;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/** What an operator may have done to a cluster before asking what to do. */
final class SeededOperator {
  private static final String LOAD_VARIABLES = "eval \"$(lifeboat env --plain)\"";
  private static final String ETCDCTL = "etcdctl --endpoints=$N1_CLIENT ";

  /** The nodes whose files are damaged or gone. */
  final Set<NodeId> spoiled = new HashSet<>();

  private final ProbedCluster cluster;
  private final Random random;
  private int bigKeys;

  SeededOperator(ProbedCluster cluster, Random random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Gives the cluster a past: snapshots, compacted logs, and a second term. */
  void age() {
    for (int i = 0; i < 100; i++) {
      cluster.run(new ClientWrite("large", "x".repeat(30_000)));
    }
    List<NodeId> nodes = cluster.config.nodes();
    nodes.forEach(node -> cluster.run(new CompactLog(node)));
    cluster.run(new RestartNode(Objects.requireNonNull(cluster.state().service().leader()), 0));
    cluster.requireReplicas("the restart", nodes, nodes.size());
  }

  /** Returns whether the command was carried out. */
  boolean give(Command command) {
    boolean isDone =
        CommandService.checkWithAllRights(command, cluster.state()).isAllowed()
            && !(cluster.run(command) instanceof Outcome.Fail);
    if (isDone) {
      if (command instanceof WipeDisk
          || command instanceof DamageFiles
          || command instanceof TearStore) {
        spoiled.add(Arguments.of(command).node());
      }
      cluster.note("done: " + ENGLISH.format(CommandText.of(command).request()));
    }
    return isDone;
  }

  /** Leaves a healthy cluster with some of its settings forced, or some work unfinished. */
  void meddle() {
    boolean isEtcd = cluster.config.engine().isExternal();
    if (random.nextInt(isEtcd ? 3 : 6) == 0) {
      if (isEtcd) {
        fillEtcd();
      } else {
        fillStore();
      }
    }
    if (random.nextInt(isEtcd ? 2 : 5) == 0) {
      NodeId next = NodeId.of(cluster.config.size() + 1);
      if (isEtcd) {
        startReplacementByHand(next);
      } else if (cluster.config.algorithm() == Algorithm.RAFT) {
        give(new KillNewMember(0));
        give(new AddNode(next));
      }
    }
    while (random.nextInt(3) == 0) {
      SwitchPosition position =
          random.nextInt(4) == 0 ? SwitchPosition.FORCED_OFF : SwitchPosition.FORCED_ON;
      give(new ForceSwitch(pick(DegradeSwitch.values()), position, "ada", "", null, false));
    }
    if (random.nextInt(5) == 0) {
      give(new ChooseLevel(pick(ServiceLevel.values()), "ada", "", null, false));
    }
  }

  private <T> T pick(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private void fillStore() {
    cluster.note("done: fill the store");
    String value = "x".repeat(60_000);
    do {
      cluster.send(new ClientRequest.Put("big-" + bigKeys++, value, RequestPriority.CRITICAL));
    } while (!cluster.state().quota().isFull() && bigKeys < 2_000);
    cluster.require("the store is full", () -> cluster.state().quota().isFull());
  }

  /** Returns whether the first delete was accepted. */
  boolean deleteKeys() {
    boolean isAccepted = delete(0);
    for (int i = 1; isAccepted && i < bigKeys / 2; i++) {
      delete(i);
    }
    return isAccepted;
  }

  private boolean delete(int number) {
    return cluster.send(new ClientRequest.Delete("big-" + number, RequestPriority.NORMAL));
  }

  /** A member gets a quota below the size of either the history or the current values. */
  private void fillEtcd() {
    String key = random.nextBoolean() ? "big" : "big-$i";
    type(
        "head -c 500000 /dev/zero | tr '\\0' x >value",
        "for i in $(seq 24); do " + ETCDCTL + "put " + key + " <value; done",
        "lifeboat member stop n2",
        "lifeboat member start n2 --quota-backend-bytes=10000000");
    cluster.require("NOSPACE", () -> cluster.state().run().deployment().external().isOutOfSpace());
  }

  private void startReplacementByHand(NodeId next) {
    String add = ETCDCTL + "member add %s --peer-urls=$N%d_PEER".formatted(next, next.number());
    String remove =
        ETCDCTL + "member remove $(" + ETCDCTL + "member list | grep ', n3, ' | cut -d, -f1)";
    int variant = random.nextInt(4);
    // etcd refuses changes until its members have been connected for five seconds.
    type(
        "for i in $(seq 30); do %s && break; sleep 1; done"
            .formatted(variant == 0 ? remove : variant == 1 ? add : add + " --learner"));
    cluster.require(
        "the change is seen",
        () -> cluster.state().cluster().presentNodes().size() != cluster.config.size());
    if (variant == 3) {
      type("lifeboat member start " + next);
    }
  }

  private void type(String... lines) {
    if (!cluster.paste(List.of(LOAD_VARIABLES, String.join("\n", lines)))) {
      throw cluster.failure("the operator's own lines work");
    }
  }
}
