package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TroubleSign;
import io.lifeboat.console.application.state.MalfunctionKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What commands in a terminal printed since the first malfunction: one sample for each member and
 * sign.
 *
 * @param removed the members that have left, whose later output shows the trainee's work
 */
public record SampledOutputs(List<Sample> samples, Set<NodeId> removed) {
  static final SampledOutputs NONE = new SampledOutputs(List.of(), Set.of());

  /** These grow clearer with time. Of the others, later ones may show the trainee's own work. */
  private static final Set<TroubleSign> COUNTERS =
      ImmutableSet.of(
          TroubleSign.FSYNC_TIMES,
          TroubleSign.STORE_SIZE,
          TroubleSign.BUSIEST_KEYS,
          TroubleSign.ROUND_TRIPS);

  private static final long COUNTED_MICROS = 20_000_000;

  /** A removed member may exit, and log a panic, this long before its removal is reported. */
  private static final long REMOVAL_MICROS = 3_000_000;

  public record Sample(long atMicros, Fact.OutputSampled output) {}

  public SampledOutputs {
    samples = List.copyOf(samples);
    removed = ImmutableSet.copyOf(removed);
  }

  SampledOutputs with(Fact.OutputSampled output, long atMicros, List<StartedMalfunction> started) {
    boolean isDiagnosed = started.stream().allMatch(each -> each.diagnosedMicros() != null);
    // A member that exits only after the diagnosis did not lead to it.
    if (removed.contains(output.node())
        || (output.sign() == TroubleSign.EXIT_REASON && isDiagnosed)) {
      return this;
    }
    List<Sample> next = new ArrayList<>(samples);
    boolean isKnown = next.removeIf(each -> shows(each, output.node(), output.sign()));
    next.add(new Sample(atMicros, output));
    boolean isCounting =
        COUNTERS.contains(output.sign())
            && !isDiagnosed
            && atMicros - started.getFirst().atMicros() < COUNTED_MICROS;
    return !isKnown || isCounting ? new SampledOutputs(next, removed) : this;
  }

  SampledOutputs withRemoval(NodeId node, long atMicros) {
    List<Sample> next = new ArrayList<>(samples);
    next.removeIf(each ->
        shows(each, node, TroubleSign.EXIT_REASON) && atMicros - each.atMicros < REMOVAL_MICROS);
    return new SampledOutputs(next, Sets.union(removed, Set.of(node)));
  }

  private static boolean shows(Sample sample, NodeId node, TroubleSign sign) {
    return sample.output.node().equals(node) && sample.output.sign() == sign;
  }

  /** The commands that show this malfunction, each after a prompt and with its output. */
  public List<String> transcriptOf(StartedMalfunction malfunction) {
    return signsOf(malfunction.kind()).stream()
        .flatMap(sign -> choose(sign, malfunction))
        .flatMap(each -> Stream.concat(Stream.of("$ " + each.command()), each.lines().stream()))
        .toList();
  }

  /** One faulty member is enough, unless the sign is a difference or a link between members. */
  private Stream<Fact.OutputSampled> choose(TroubleSign sign, StartedMalfunction malfunction) {
    Stream<Fact.OutputSampled> all =
        samples.stream()
            .map(Sample::output)
            .filter(each -> each.sign() == sign)
            .sorted(Comparator.comparing(Fact.OutputSampled::node));
    if (sign == TroubleSign.RAISED_ALARM) {
      return all.limit(1); // Any member lists the alarms of all.
    }
    return sign == TroubleSign.WRONG_VALUE || sign == TroubleSign.ROUND_TRIPS
        ? all
        : all.filter(
                each -> malfunction.nodes().isEmpty() || malfunction.nodes().contains(each.node()))
            .limit(sign == TroubleSign.LOST_PEER ? 2 : 1);
  }

  private static List<TroubleSign> signsOf(MalfunctionKind kind) {
    return switch (kind) {
      case DISK_SLOW -> List.of(TroubleSign.FSYNC_TIMES);
      case HOST_STARVED -> List.of(TroubleSign.STOPPED_PROCESS, TroubleSign.FSYNC_TIMES);
      case NODE_FROZEN -> List.of(TroubleSign.STOPPED_PROCESS, TroubleSign.NO_ANSWER);
      case LINK_SLOW -> List.of(TroubleSign.ROUND_TRIPS, TroubleSign.FSYNC_TIMES);
      case NODE_ISOLATED -> List.of(TroubleSign.NO_LEADER);
      case LINK_CUT -> List.of(TroubleSign.NO_LEADER, TroubleSign.LOST_PEER);
      case CERTIFICATE_EXPIRY ->
          List.of(TroubleSign.REJECTED_CONNECTION, TroubleSign.EXPIRED_CERTIFICATE);
      case QUOTA_EXCEEDED -> List.of(TroubleSign.RAISED_ALARM, TroubleSign.STORE_SIZE);
      case STORE_GROWTH -> List.of(TroubleSign.STORE_SIZE, TroubleSign.BUSIEST_KEYS);
      case FILE_DAMAGE -> List.of(TroubleSign.EXIT_REASON, TroubleSign.WRONG_VALUE);
      case DISK_WIPED -> List.of(TroubleSign.EXIT_REASON, TroubleSign.NO_FILES);
      default -> List.of();
    };
  }
}
