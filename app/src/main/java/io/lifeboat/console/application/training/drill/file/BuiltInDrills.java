package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.console.application.files.BuiltInFile;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The built-in drills. */
public final class BuiltInDrills {
  /** The faults that are solved in the console: chapters 1 and 2 of the course. */
  public static final List<String> NAMES =
      List.of(
          "the-leader-dies",
          "all-processes-run",
          "after-the-power-failure",
          "the-campaign",
          "thunderstorm",
          "work-on-the-switches",
          "whatever-it-is",
          "now-and-then",
          "a-new-agent",
          "not-what-he-wrote",
          "holes-in-the-log",
          "the-article",
          "since-yesterday",
          "before-the-holiday",
          "one-year-later",
          "after-the-renewal",
          "a-reinstalled-node",
          "the-storm",
          "the-migration",
          "water-in-the-rack",
          "only-three-seconds");

  /** The faults that are solved with etcdctl: chapter 3. */
  public static final List<String> WITH_ETCD =
      List.of(
          "etcd-first-look",
          "etcd-dead-member",
          "etcd-already-bootstrapped",
          "etcd-torn-database",
          "etcd-slow-disk",
          "etcd-starved-host",
          "etcd-slow-link",
          "etcd-one-way-link",
          "etcd-expired-certificate",
          "etcd-growth",
          "etcd-nospace",
          "etcd-corrupt-member",
          "etcd-snapshot",
          "etcd-lost-quorum");

  /** The planned changes, with and without etcd: chapter 4. */
  public static final List<String> PLANNED_CHANGES =
      List.of(
          "patch-all-nodes",
          "move-a-node",
          "etcd-patch",
          "etcd-defragment",
          "etcd-rotate",
          "etcd-upgrade");

  /** In the order of the course in docs/teaching/course.md. */
  public static final List<String> ALL =
      Stream.of(NAMES, WITH_ETCD, PLANNED_CHANGES).flatMap(List::stream).toList();

  /** The extension of their file names. */
  public static final String SUFFIX = ".json";

  private BuiltInDrills() {}

  public static Drill load(String name) {
    return BuiltInFile.read("drills", name + SUFFIX, DrillParser::read);
  }

  /**
   * Recordings up to 1.0.0 hold built-in drills without a checklist. Returns the goals of such a
   * drill, and null for a user's own, even if that began as a copy.
   */
  public static @Nullable Goals presentGoalsOf(Drill recorded) {
    String file = recorded.id() + SUFFIX;
    return Stream.of("drills", "drills/blind", "incidents")
        .filter(folder -> BuiltInFile.exists(folder, file))
        .map(folder -> BuiltInFile.read(folder, file, DrillParser::read))
        .filter(builtIn -> outline(builtIn).equals(outline(recorded)))
        .findFirst()
        .map(Drill::goals)
        .orElse(null);
  }

  private static List<Object> outline(Drill drill) {
    return List.of(
        drill.title(),
        drill.initialCluster().nodes(),
        drill.tasks().stream().map(DrillTask::id).toList(),
        drill.malfunctions().stream()
            .flatMap(pool -> pool.of().stream())
            .map(Malfunction::kind)
            .toList());
  }
}
