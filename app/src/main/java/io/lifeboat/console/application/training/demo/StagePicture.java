package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.ObjectReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the stage shows. */
public enum StagePicture {
  RING("ring", "cluster", "links", "security"),
  /** The ring. With Paxos, all slots stand next to it in place of the figures. */
  LOG("log", "logs"),
  /** With Paxos, only the latest slots; otherwise the ring. */
  SLOTS("slots"),
  /** With Paxos, only how the last new leader completed the log; otherwise the ring. */
  TAKEOVER("takeover"),
  REPLICAS("replicas", "detection", "files", "backups", "lab"),
  TRAFFIC("traffic", "degradation", "decisions", "details");

  public static final Property<Shape.Words<StagePicture>> FIELD =
      Property.of("show", words()).optional();

  /** Its name in files, followed by the names of the pages that older files show. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> names;

  StagePicture(String... names) {
    this.names = List.of(names);
  }

  private static Shape.Words<StagePicture> words() {
    Map<String, StagePicture> pictures = new LinkedHashMap<>();
    for (StagePicture picture : values()) {
      picture.names.forEach(name -> pictures.put(name, picture));
    }
    return new Shape.Words<>(pictures, RING);
  }

  public static StagePicture read(ObjectReader part) {
    return part.word(FIELD);
  }

  /** The next of the three pictures. */
  public StagePicture next() {
    return switch (this) {
      case RING, LOG, SLOTS, TAKEOVER -> REPLICAS;
      case REPLICAS -> TRAFFIC;
      case TRAFFIC -> RING;
    };
  }
}
