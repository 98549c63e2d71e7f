package io.lifeboat.cluster.command;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** The indices of all types. They are made on first use, because faults name constants too. */
final class CommandTypes {
  /** The fault after which a constant is listed, together with the constants that follow it. */
  private static final Map<CommandKind, String> LISTED_AFTER =
      ImmutableMap.of(
          CommandKind.STOP, "kill",
          CommandKind.UNFREEZE, "freeze",
          CommandKind.REJOIN, "isolate",
          CommandKind.TRANSFER_LEADERSHIP, "act-on-message",
          CommandKind.ADD_NODE, "flap-leader",
          CommandKind.WORKLOAD, "hot-key",
          CommandKind.COMPACT, "apply-wrongly",
          CommandKind.RENEW_CERTIFICATES, "grow-store");

  static final List<CommandType> ALL = all();
  static final Map<Class<?>, CommandType> BY_RECORD =
      Maps.uniqueIndex(ALL, type -> type.description().type());

  private CommandTypes() {}

  private static List<CommandType> all() {
    List<CommandType> all = new ArrayList<>();
    ServiceLoader.load(CommandType.class, CommandType.class.getClassLoader()).forEach(all::add);
    int at = 0;
    for (CommandKind kind : CommandKind.values()) {
      if (LISTED_AFTER.containsKey(kind)) {
        at = Lists.transform(all, CommandType::word).indexOf(LISTED_AFTER.get(kind)) + 1;
      }
      all.add(at++, kind);
    }
    return List.copyOf(all);
  }
}
