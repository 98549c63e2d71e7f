package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import java.util.List;

/** What the stage shows. */
public enum StagePicture {
  RING("ring", "cluster", "links", "security"),
  /** The ring. With Paxos, all slots stand next to it in place of the figures. */
  LOG("log", "logs"),
  REPLICAS("replicas", "detection", "files", "backups", "lab"),
  TRAFFIC("traffic", "degradation", "decisions", "details");

  /** Its name in files, followed by the names of the pages that older files show. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> names;

  StagePicture(String... names) {
    this.names = List.of(names);
  }

  /** Reads the optional field {@code show}. */
  public static StagePicture read(Fields part) throws BadScenarioException {
    if (!part.has("show")) {
      return RING;
    }
    List<StagePicture> all = List.of(values());
    String name = part.word("show", all.stream().flatMap(each -> each.names.stream()).toList());
    return all.stream().filter(each -> each.names.contains(name)).findFirst().orElseThrow();
  }

  /** The next of the three pictures. */
  public StagePicture next() {
    return switch (this) {
      case RING, LOG -> REPLICAS;
      case REPLICAS -> TRAFFIC;
      case TRAFFIC -> RING;
    };
  }
}
