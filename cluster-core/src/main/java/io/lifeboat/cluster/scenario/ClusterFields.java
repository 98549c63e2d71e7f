package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.FileError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fields that describe the cluster of a scenario, a drill or a demonstration. Like {@link
 * ObjectReader}, it is not part of the supported Java interface.
 */
public final class ClusterFields {
  private static final int MAX_PATH_CHARS = 256;
  private static final Property<Shape.Flag> ENABLED = Property.flag("enabled").optional();
  private static final Property<Shape.Whole> RATE =
      Property.whole("operationsPerSecond", 1, WorkloadSettings.MAX_RATE).optional();
  private static final Property<Shape.Whole> WRITES = percent("writePercent");
  private static final Property<Shape.Whole> KEYS = Property.whole("keys", 1, 100_000).optional();
  private static final Property<Shape.Whole> VALUE_BYTES =
      Property.whole("valueBytes", 16, 65_536).optional();
  private static final Property<Shape.Whole> CRITICAL = percent("criticalPercent");
  private static final Property<Shape.Whole> BATCH = percent("batchPercent");
  private static final Property<Shape.Whole> SCANS = percent("scanPercent");
  private static final Property<Shape.Whole> LOCAL = percent("localPercent");
  private static final Property<Shape.Flag> SHOP = Property.flag("shop").optional();
  static final List<Property<?>> OF_WORKLOAD =
      List.of(ENABLED, RATE, WRITES, KEYS, VALUE_BYTES, CRITICAL, BATCH, SCANS, LOCAL, SHOP);

  public static final Property<Shape.Whole> NODES =
      Property.whole("nodes", 1, ClusterConfig.MAX_SIZE, ClusterConfig.DEFAULT_SIZE);
  public static final Property<Shape.Words<Algorithm>> ALGORITHM =
      Property.constant("algorithm", Algorithm.RAFT);
  public static final Property<Shape.Words<EngineKind>> ENGINE =
      Property.constant("engine", EngineKind.class).optional();
  public static final Property<Shape.Flag> PROCESSES = Property.flag("processes", false);
  public static final Property<Shape.Whole> ELECTION_TIMEOUT =
      Property.whole(
          "electionTimeoutMs",
          ClusterConfig.MIN_ELECTION_TIMEOUT_MS,
          ClusterConfig.MAX_ELECTION_TIMEOUT_MS,
          ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS);
  public static final Property<Shape.Whole> HEARTBEAT =
      Property.whole(
              "heartbeatMs",
              ClusterConfig.MIN_HEARTBEAT_MS,
              ClusterConfig.MAX_ELECTION_TIMEOUT_MS / 2)
          .optional();
  public static final Property<Shape.Flag> FLUSH = Property.flag("flushOnCommit", false);
  public static final Property<Shape.Whole> SEGMENT =
      Property.whole(
          "segmentKb",
          ClusterConfig.MIN_SEGMENT_KB,
          ClusterConfig.MAX_SEGMENT_KB,
          ClusterConfig.DEFAULT_SEGMENT_KB);
  private static final Property<Shape.Obj> WORKLOAD =
      Property.of("workload", Shape.Obj.of(FileError.A_WORKLOAD.of()).with(OF_WORKLOAD)).optional();
  public static final Property<Shape.Words<ToleranceLevel>> TOLERANCE =
      Property.constant("tolerance", ToleranceLevel.LOW);
  public static final Property<Shape.PolicyFile> POLICY =
      Property.of("policy", new Shape.PolicyFile()).optional();

  public static final Property<Shape.AnyOf> SYSTEM =
      Property.of(
              "system",
              Shape.AnyOf.of(
                  SystemFormat.SHAPE,
                  new Shape.Text(FileError.A_SYSTEM_SOURCE.of(), MAX_PATH_CHARS)))
          .optional();

  public static final List<Property<?>> ALL =
      List.of(
          NODES,
          SYSTEM,
          ALGORITHM,
          ENGINE,
          PROCESSES,
          ELECTION_TIMEOUT,
          HEARTBEAT,
          FLUSH,
          SEGMENT,
          WORKLOAD,
          TOLERANCE,
          POLICY);

  private ClusterFields() {}

  private static Property<Shape.Whole> percent(String name) {
    return Property.whole(name, 0, 100).optional();
  }

  /** The name of a file is a mistake here, because {@link SystemFiles#inline} has replaced it. */
  public static SystemDescription system(ObjectReader cluster) {
    Located value = cluster.value(SYSTEM).orElse(null);
    if (value instanceof Located.Obj) {
      return SystemFormat.read(value, cluster.mistakes());
    }
    Optional<SystemDescription> shipped =
        value instanceof Located.Text name
            ? SystemFiles.findShipped(name.text())
            : Optional.empty();
    if (value != null && shipped.isEmpty()) {
      cluster.reportWrong(SYSTEM.name(), FileError.A_SYSTEM_SOURCE.of(), value);
    }
    return shipped.orElse(SystemDescription.NONE);
  }

  public static int nodes(ObjectReader cluster, SystemDescription system) {
    int nodes = (int) cluster.wholeNumber(NODES);
    if (system.size() > 0 && cluster.has(NODES) && nodes != system.size()) {
      cluster.report(cluster.place(NODES), FileError.NODES_OF_SYSTEM.of(system.size(), nodes));
    }
    return system.size() > 0 ? system.size() : nodes;
  }

  public static int electionTimeoutMs(ObjectReader cluster, SystemDescription system) {
    return (int)
        cluster.wholeNumberOr(ELECTION_TIMEOUT, ClusterConfig.electionTimeoutMsFor(system));
  }

  public static int heartbeatMs(
      ObjectReader cluster, SystemDescription system, int electionTimeoutMs) {
    if (cluster.has(HEARTBEAT)) {
      return (int) cluster.wholeNumberUpTo(HEARTBEAT, electionTimeoutMs / 2);
    }
    return cluster.has(ELECTION_TIMEOUT)
        ? electionTimeoutMs / ClusterConfig.HEARTBEATS_PER_TIMEOUT
        : ClusterConfig.heartbeatMsFor(system);
  }

  /** The usual engine of the algorithm if the file names none. */
  public static EngineKind engine(ObjectReader cluster) {
    if (!cluster.has(ENGINE)) {
      return EngineKind.of(cluster.word(ALGORITHM));
    }
    EngineKind engine = cluster.word(ENGINE);
    if (cluster.has(ALGORITHM) && cluster.word(ALGORITHM) != engine.algorithm()) {
      cluster.report(
          cluster.place(ENGINE),
          FileError.ENGINE_RUNS.of(engine.word(), engine.algorithm().word()));
    }
    return engine;
  }

  public static Hosting hosting(ObjectReader cluster) {
    return cluster.yesOrNo(PROCESSES) ? Hosting.PROCESSES : Hosting.THREADS;
  }

  public static WorkloadSettings workload(ObjectReader cluster) {
    return workload(cluster.object(WORKLOAD), WorkloadSettings.DEFAULT);
  }

  /** A workload in which missing fields keep their earlier values. */
  static WorkloadSettings workload(ObjectReader fields, WorkloadSettings before) {
    return new WorkloadSettings(
        fields.has(ENABLED) ? fields.yesOrNo(ENABLED) : before.enabled(),
        (int) fields.wholeNumberOr(RATE, before.operationsPerSecond()),
        (int) fields.wholeNumberOr(WRITES, before.writePercent()),
        (int) fields.wholeNumberOr(KEYS, before.keys()),
        (int) fields.wholeNumberOr(VALUE_BYTES, before.valueBytes()),
        mix(fields, before.classes()));
  }

  private static RequestMix mix(ObjectReader fields, RequestMix before) {
    boolean hasShares = Stream.of(CRITICAL, BATCH, SCANS, LOCAL).anyMatch(fields::has);
    if (fields.has(SHOP) ? fields.yesOrNo(SHOP) : before.shop() && !hasShares) {
      if (hasShares) {
        fields.report(fields.place(SHOP), FileError.SHOP_WITH_SHARES.of());
      }
      return RequestMix.SHOP;
    }
    int critical = share(fields, CRITICAL, before.criticalPercent(), 0);
    int batch = share(fields, BATCH, before.batchPercent(), critical);
    int scan = share(fields, SCANS, before.scanPercent(), 0);
    int local = share(fields, LOCAL, before.localPercent(), scan);
    return new RequestMix(critical, batch, scan, local, false);
  }

  private static int share(
      ObjectReader fields, Property<Shape.Whole> field, int before, int other) {
    int percent = (int) fields.wholeNumberOr(field, before);
    if (percent + other <= 100) {
      return percent;
    }
    fields.report(fields.place(field), FileError.MORE_THAN_ALL.of());
    return 0;
  }
}
