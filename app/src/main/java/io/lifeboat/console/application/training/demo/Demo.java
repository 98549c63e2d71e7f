package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.console.application.training.drill.BilingualText;
import io.lifeboat.console.application.training.drill.Drill;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A demonstration: a sequence of captions, actions and conditions.
 *
 * @param minutes the approximate duration if Continue is never pressed
 * @param setting the drill whose cluster it needs, or null
 */
public record Demo(
    String id,
    BilingualText title,
    int minutes,
    List<Part> parts,
    Algorithm algorithm,
    @Nullable Drill setting) {
  /** The pages and tabs that a part can show. The last two are the names in older files. */
  public static final List<String> PAGES =
      List.of(
          "cluster",
          "replicas",
          "files",
          "log",
          "backups",
          "lab",
          "links",
          "traffic",
          "decisions",
          "details",
          "degradation",
          "security",
          "detection",
          "logs");

  /** A demonstration for any cluster of this algorithm. */
  public Demo(String id, BilingualText title, int minutes, List<Part> parts, Algorithm algorithm) {
    this(id, title, minutes, parts, algorithm, null);
  }

  public Demo {
    parts = List.copyOf(parts);
  }

  /**
   * One caption with its actions.
   *
   * @param show the panel that is brought up
   * @param actions what is done when it starts
   * @param until the condition to wait for after the actions, before the pause starts
   * @param atMostMs the timeout for the condition, after which the audience is notified
   * @param restMs how long it stays before the next part starts automatically
   * @param again which moment of the last failover is replayed instead of the live view, or null
   */
  public record Part(
      BilingualText say,
      String show,
      List<StepAction> actions,
      Condition until,
      long atMostMs,
      long restMs,
      @Nullable ReplayPoint again) {
    public Part {
      actions = List.copyOf(actions);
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
    ALL_RUNNING,
    /** In addition, every node has reached the commit index from the start of the part. */
    CAUGHT_UP,
    /** Replicas were found to differ. */
    DIFFERENT,
    /** All nodes are running, with no known damage and no repair in progress. */
    REPAIRED,
    /** A comparison has found all replicas the same. */
    AGREE,
    /** The gateway degrades its service. */
    DEGRADED,
    NORMAL
  }
}
