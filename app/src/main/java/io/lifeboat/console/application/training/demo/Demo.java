package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.CommandMsg;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A demonstration: a sequence of captions, steps and conditions.
 *
 * @param minutes the approximate duration if it advances by itself
 * @param cluster creates the configuration of its cluster from a seed
 * @param start where the talk starts or goes on
 * @param file null for one that comes with Lifeboat
 */
public record Demo(
    String id,
    BilingualText title,
    int minutes,
    List<Part> parts,
    LongFunction<ClusterConfig> cluster,
    Mode mode,
    TalkPosition start,
    @Nullable Path file) {

  /** The placeholders of a caption. Their values follow the cluster while it is shown. */
  public static final String LEADER = "{leader}";

  public static final String TERM = "{term}";
  public static final String LOST = "{lost}";
  public static final String DAMAGED = "{damaged}";
  static final List<String> PLACEHOLDERS = List.of(LEADER, TERM, LOST, DAMAGED);

  /** Who it is shown to, and so what moves it on. */
  public enum Mode {
    /** It waits for a speaker's clicker. */
    TALK,
    /** It advances by itself, and starts over. */
    BOOTH,
    /** It advances by itself, once, for a user who has asked to see a subject. */
    SHOW_ME
  }

  public Demo {
    parts = List.copyOf(parts);
  }

  /** Whether it advances by itself, instead of waiting for the clicker. */
  public boolean isAuto() {
    return mode != Mode.TALK;
  }

  public Demo withAuto(boolean auto) {
    return new Demo(id, title, minutes, parts, cluster, auto ? Mode.BOOTH : Mode.TALK, start, file);
  }

  public Demo at(TalkPosition position) {
    return new Demo(id, title, minutes, parts, cluster, mode, position, file);
  }

  public Demo withFile(Path source) {
    return new Demo(id, title, minutes, parts, cluster, mode, start, source.toAbsolutePath());
  }

  /**
   * Some of its parts under another title, to be shown once and without a title card.
   *
   * @param first counted from 1; the first part of all, or that of a chapter with a setup
   */
  Demo excerpt(BilingualText name, int first, int last) {
    List<Part> shown = new ArrayList<>(parts.subList(first - 1, last));
    if (first > 1) {
      shown.set(0, part(first).withSetup());
    }
    return new Demo(id, name, minutesOf(shown), shown, cluster, Mode.SHOW_ME, start, file).from(1);
  }

  /** About how long these parts take if they advance by themselves. */
  static int minutesOf(List<Part> parts) {
    long ms = parts.stream().mapToLong(part -> part.lastStepMs() + part.restMs()).sum();
    return (int) Math.max(1, Math.round(ms / 60_000.0));
  }

  /** The same talk from a part, counted from 1; 0 is the title card. */
  public Demo from(int number) {
    return at(new TalkPosition(number, start.elapsedMs(), start.figures()));
  }

  /** The part with this number, counted from 1. */
  public Part part(int number) {
    return parts.get(number - 1);
  }

  /** The chapters by the number of their first part. */
  public NavigableMap<Integer, Chapter> chapters() {
    NavigableMap<Integer, Chapter> chapters = new TreeMap<>();
    for (int number = 1; number <= parts.size(); number++) {
      Chapter chapter = part(number).chapter();
      if (chapter != null) {
        chapters.put(number, chapter);
      }
    }
    return chapters;
  }

  /**
   * The start of a chapter.
   *
   * @param setup the steps that give a new cluster what the chapter needs; null if it needs the
   *     parts before it
   */
  public record Chapter(BilingualText title, @Nullable List<Step> setup) {}

  /**
   * One caption with its steps.
   *
   * @param slide what is shown in place of that picture, or null
   * @param heals whether it does what <i>Heal all</i> does, before its steps
   * @param steps with their times counted from the start of the part
   * @param until the condition to wait for after the steps
   * @param atMostMs the timeout after the last step's time, after which the audience is notified
   * @param restMs how long it then stays if the demonstration advances by itself
   * @param again which moment of the last failover is replayed instead of the live view, or null
   * @param inRealTime whether a timed fault ends it after {@code restMs}, whatever the speaker does
   * @param notes what only the speaker sees, or null
   * @param chapter the chapter that starts with it, or null
   * @param figure what the stage shows in large type next to the caption, or null
   * @param lesson the rule that the closing card shows with that figure, or null
   */
  public record Part(
      BilingualText say,
      StagePicture show,
      @Nullable StageSlide slide,
      boolean heals,
      List<Step> steps,
      Condition until,
      long atMostMs,
      long restMs,
      @Nullable ReplayPoint again,
      boolean inRealTime,
      @Nullable BilingualText notes,
      @Nullable Chapter chapter,
      @Nullable Measure figure,
      @Nullable BilingualText lesson) {
    public Part {
      steps = List.copyOf(steps);
    }

    public boolean says(String placeholder) {
      return say.english().contains(placeholder) || say.chinese().contains(placeholder);
    }

    /** This part as the first on its cluster: the setup of its chapter comes before its steps. */
    Part withSetup() {
      List<Step> setup = Objects.requireNonNull(Objects.requireNonNull(chapter).setup());
      List<Step> all = Stream.concat(setup.stream(), steps.stream()).toList();
      return new Part(
          say,
          show,
          slide,
          heals,
          all,
          until,
          atMostMs,
          restMs,
          again,
          inRealTime,
          notes,
          chapter,
          figure,
          lesson);
    }

    /** Whether it acts on the cluster. */
    public boolean acts() {
      return heals || !steps.isEmpty();
    }

    /** What it does, as arguments for a message. */
    public List<Object> actions() {
      return Stream.concat(
              Stream.<Object>ofNullable(heals ? CommandMsg.DO_HEAL_ALL : null),
              steps.stream().map(StepText::of))
          .toList();
    }

    public long lastStepMs() {
      return steps.isEmpty() ? 0 : steps.getLast().atMs();
    }
  }

  /** A moment of a failover that can be replayed in slow motion. */
  public enum ReplayPoint {
    /** The leader is lost, and the others wait for its heartbeats. */
    SILENCE,
    /** The period from the first request for votes to the new leader. */
    VOTES,
    /** The new leader serves its first clients. */
    AFTERMATH,
    /** All from the loss to the new leader. */
    ELECTION
  }

  /** The conditions that a part can wait for. */
  public enum Condition {
    NOTHING,
    LEADER_LOST,
    LEADER_READY,
    /** A node leads a higher term than when the part started. */
    NEW_LEADER,
    /** No other node still believes that it is the leader. */
    ONE_LEADER,
    SERVICE_DOWN,
    SERVICE_UP,
    /** Every request of the last seconds was answered. */
    ALL_SERVED,
    ALL_RUNNING,
    /** In addition, every node has reached the commit index from the start of the part. */
    CAUGHT_UP,
    /** Replicas were found to differ. */
    DIFFERENT,
    /** All nodes are running, with no known damage and no repair in progress. */
    REPAIRED,
    /** A comparison has found all replicas the same. */
    AGREE,
    /** The queue of requests is nearly full. */
    CONGESTED,
    /** The gateway degrades its service. */
    DEGRADED,
    /** In addition, its queue is short again, and critical requests are answered. */
    COPING,
    /** No fault has acted on a link for so long that every request has felt its end. */
    LINKS_CLEAR,
    /** Exactly one worker believes that it is active, and works. */
    ONE_WORKER,
    /** A worker has taken the lease from one that still believes that it holds it. */
    TAKEOVER,
    /** The ledger is getting stale writes, whether it accepts them or not. */
    LATE_WRITE,
    NORMAL
  }
}
