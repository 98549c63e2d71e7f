package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the stable name of an alarm, which commands contain, into words. */
public final class AlarmNames {
  private static final String NODE = "n[1-9]";

  private AlarmNames() {}

  /** The title for a name such as "replica-lagging/n3"; empty if no kind of alarm has it. */
  public static Optional<Text> title(String id) {
    return Stream.of(AlarmKind.values())
        .filter(kind -> id.startsWith(kind.id() + "/"))
        .findFirst()
        .map(kind -> kind.title(parseSubject(kind, id.substring(kind.id().length() + 1))));
  }

  /** A name does not contain the label of a property, or the name of a disk. */
  private static AlarmSubject parseSubject(AlarmKind kind, String id) {
    if (kind == AlarmKind.SAFETY_BROKEN) {
      return new AlarmSubject.Property(id, Text.of(AlarmMsg.A_PROPERTY));
    }
    if (kind == AlarmKind.FORCE_EXPIRING) {
      return new AlarmSubject.Property(id, Text.of(AlarmMsg.A_SETTING));
    }
    if (!id.matches(NODE + "([+-]" + NODE + ")*")) {
      return new AlarmSubject.Cluster();
    }
    List<NodeId> nodes = Stream.of(id.split("[+-]")).map(NodeId::new).toList();
    if (nodes.size() > 1) {
      return id.contains("-")
          ? AlarmSubject.Link.between(nodes.getFirst(), nodes.getLast())
          : new AlarmSubject.Group(nodes);
    }
    return kind == AlarmKind.DISK_FULL
        ? new AlarmSubject.Disk(nodes.getFirst(), "…")
        : new AlarmSubject.Node(nodes.getFirst());
  }
}
