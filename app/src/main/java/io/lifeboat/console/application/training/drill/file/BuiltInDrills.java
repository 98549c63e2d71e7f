package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.Stream;

/** The built-in drills. */
public final class BuiltInDrills {
  /** The chapters of the course in docs/teaching/course.md. */
  public enum Chapter {
    FIRST_RESPONSE(
        CourseMsg.CHAPTER_RESPONSE,
        "the-leader-dies",
        "all-processes-run",
        "after-the-power-failure",
        "thunderstorm",
        "work-on-the-switches",
        "whatever-it-is"),
    DEGRADATION(
        CourseMsg.CHAPTER_DEGRADATION,
        "the-campaign",
        "the-crawler",
        "no-majority",
        "stop-the-damage",
        "the-new-policy",
        "left-on"),
    FINDING_THE_CAUSE(
        CourseMsg.CHAPTER_CAUSE,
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
        "only-three-seconds"),
    IN_TERMINAL(
        CourseMsg.CHAPTER_TERMINAL,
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
        "etcd-lost-quorum"),
    PLANNED_CHANGES(
        CourseMsg.CHAPTER_CHANGES,
        "patch-all-nodes",
        "move-a-node",
        "etcd-patch",
        "etcd-defragment",
        "etcd-rotate",
        "etcd-upgrade"),
    SITES(
        CourseMsg.CHAPTER_SITES,
        "the-far-leader",
        "a-site-goes-dark",
        "move-to-three-sites",
        "the-late-write",
        "the-impatient-worker",
        "etcd-lost-lock");

    private final CourseMsg title;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> drills;

    Chapter(CourseMsg title, String... drills) {
      this.title = title;
      this.drills = List.of(drills);
    }

    /** Its number and its title. */
    public Text heading() {
      return Text.of(CourseMsg.CHAPTER, ordinal() + 1, Text.of(title));
    }

    public List<String> drills() {
      return drills;
    }
  }

  /** The faults that are solved in the console. */
  public static final List<String> NAMES =
      drillsOf(Chapter.FIRST_RESPONSE, Chapter.DEGRADATION, Chapter.FINDING_THE_CAUSE);

  /** In the order of the course. */
  public static final List<String> ALL = drillsOf(Chapter.values());

  /** The extension of their file names. */
  public static final String SUFFIX = ".json";

  private BuiltInDrills() {}

  private static List<String> drillsOf(Chapter... chapters) {
    return Stream.of(chapters).flatMap(chapter -> chapter.drills().stream()).toList();
  }

  public static Drill load(String name) {
    return BuiltInFile.read("drills", name + SUFFIX, DrillParser::read);
  }
}
