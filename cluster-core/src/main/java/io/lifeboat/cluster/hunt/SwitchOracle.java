package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds an answer that a forced switch rules out. It does not use the gateway's table, and it
 * believes an acknowledged command even if no fact reports the new position.
 */
final class SwitchOracle {
  private final Map<CommandId, ForceSwitch> pending = new HashMap<>();

  /** Only for commands that overlap no other on their switch, because only their order is known. */
  private final Map<CommandId, Long> requestedMicros = new HashMap<>();

  private final Map<DegradeSwitch, Promise> promises = new EnumMap<>(DegradeSwitch.class);
  private final Map<RequestClass, Long> open = new HashMap<>();
  private final Map<DegradeSwitch, Symptom> found = new EnumMap<>(DegradeSwitch.class);

  private static final class Promise {
    final SwitchPosition position;
    final long untilMicros;

    /** The requests that may have been admitted earlier; null until the gateway's next figures. */
    @Nullable Map<RequestClass, Long> excused;

    /** It counts at the next figures, because a switch is released just before its fact. */
    @Nullable String contradiction;

    Promise(SwitchPosition position, long untilMicros) {
      this.position = position;
      this.untilMicros = untilMicros;
    }
  }

  private SwitchOracle() {}

  static List<Symptom> judge(List<FactRecord> facts) {
    SwitchOracle oracle = new SwitchOracle();
    facts.forEach(oracle::accept);
    return List.copyOf(oracle.found.values());
  }

  private void accept(FactRecord record) {
    switch (record.fact()) {
      case Fact.CommandRequested f when f.command() instanceof ForceSwitch command ->
          onRequested(f.id(), command, record.atMicros());
      case Fact.CommandCompleted f -> onCompleted(f);
      case Fact.DegradeSwitchChanged f -> promise(f.name(), f.position(), Long.MAX_VALUE);
      case Fact.GatewayFigures f -> onFigures(f.classes(), record.atMicros());
      default -> {
        // Other facts concern neither switches nor answers.
      }
    }
  }

  private void onRequested(CommandId id, ForceSwitch command, long atMicros) {
    requestedMicros.put(id, atMicros);
    pending.forEach((other, earlier) -> {
      if (earlier.name() == command.name()) {
        requestedMicros.remove(other);
        requestedMicros.remove(id);
      }
    });
    pending.put(id, command);
  }

  private void onCompleted(Fact.CommandCompleted completed) {
    ForceSwitch command = pending.remove(completed.id());
    Long since = requestedMicros.remove(completed.id());
    if (command != null && since != null && completed.outcome() instanceof Outcome.Ok) {
      Long durationMs = command.durationMs();
      promise(
          command.name(),
          command.position(),
          durationMs == null ? Long.MAX_VALUE : since + durationMs * 1_000);
    }
  }

  private void promise(DegradeSwitch degradeSwitch, SwitchPosition position, long untilMicros) {
    Promise before = promises.get(degradeSwitch);
    if (before == null || before.position != position) {
      promises.put(degradeSwitch, new Promise(position, untilMicros));
    }
  }

  private void onFigures(List<ClassFigures> classes, long atMicros) {
    for (ClassFigures each : classes) {
      open.merge(classOf(each), each.arrived() - each.ended(), Long::sum);
    }
    promises.values().removeIf(promise -> promise.untilMicros <= atMicros);
    promises.forEach((degradeSwitch, promise) -> check(degradeSwitch, promise, classes, atMicros));
  }

  private void check(
      DegradeSwitch degradeSwitch, Promise promise, List<ClassFigures> classes, long atMicros) {
    if (promise.contradiction != null) {
      found.putIfAbsent(
          degradeSwitch,
          Symptom.of(
              Symptom.Kind.SWITCH_CONTRADICTED,
              Json.externalName(degradeSwitch),
              promise.contradiction));
    }
    Map<RequestClass, Long> excused = promise.excused;
    if (excused == null) {
      promise.excused = new HashMap<>(open);
      return;
    }
    for (ClassFigures each : classes) {
      long count = ruledOut(degradeSwitch, promise.position, each);
      if (count > 0 && excused.merge(classOf(each), -count, Long::sum) < 0) {
        promise.contradiction =
            "%s was %s, but did not act on a %s %s at %s ms."
                .formatted(
                    Json.externalName(degradeSwitch),
                    Json.externalName(promise.position),
                    Json.externalName(each.priority()),
                    Json.externalName(each.kind()),
                    atMicros / 1_000);
      }
    }
  }

  /** A refusal has many possible causes, so it contradicts no switch. */
  private static long ruledOut(
      DegradeSwitch degradeSwitch, SwitchPosition position, ClassFigures figures) {
    RequestKind kind = figures.kind();
    if (position == SwitchPosition.AUTO || kind == RequestKind.ADMIN) {
      return 0;
    }
    boolean on = position == SwitchPosition.FORCED_ON;
    long answered = figures.full() + figures.stale();
    long byWrongNode = on ? figures.full() : figures.stale();
    return switch (degradeSwitch) {
      case STALE_READS ->
          kind == RequestKind.LINEARIZABLE_READ || kind == RequestKind.SCAN ? byWrongNode : 0;
      case SHED_BATCH -> on && figures.priority() == RequestPriority.BATCH ? answered : 0;
      case SHED_NORMAL -> on && figures.priority() == RequestPriority.NORMAL ? answered : 0;
      case READ_ONLY -> on && kind.isWrite() ? answered : 0;
      case QUEUE_WRITES -> !on && kind.isWrite() ? figures.queued() : 0;
      case PAUSE_SCANS -> on && kind == RequestKind.SCAN ? answered : 0;
    };
  }

  private static RequestClass classOf(ClassFigures figures) {
    return new RequestClass(figures.kind(), figures.priority());
  }
}
