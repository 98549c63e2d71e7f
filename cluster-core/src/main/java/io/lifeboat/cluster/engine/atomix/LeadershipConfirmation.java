package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Confirms with a majority of the voters that this node still leads (Raft §8). Only messages that
 * are sent after the request count. One round serves all requests that wait at its start; later
 * requests wait for the next round. A round first asks only as many voters as necessary, those that
 * answered last, and the others when an answer is late. Confined to the node's Raft thread.
 */
final class LeadershipConfirmation {
  private final NodeId self;
  private final Voters voters;
  private final Duration timeout;
  private final Duration limit;
  private final List<NodeId> answeredLast = new ArrayList<>();
  private List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private @Nullable Round round;
  private long term;

  /** Access to the other voters. */
  interface Voters {
    /** The voters of the latest configuration, including this node if it votes. */
    Set<NodeId> all();

    /**
     * Sends a heartbeat of this term.
     *
     * @return whether the voter accepted it, which proves that it is not in a later term; completes
     *     on any thread
     */
    CompletableFuture<Boolean> sendHeartbeat(NodeId voter, long term);

    void runOnRaftThread(Runnable task);

    void schedule(Duration delay, Runnable task);
  }

  /**
   * @param timeout the time after which an answer is late
   * @param limit the time after which a round has failed
   */
  LeadershipConfirmation(NodeId self, Voters voters, Duration timeout, Duration limit) {
    this.self = self;
    this.voters = voters;
    this.timeout = timeout;
    this.limit = limit;
  }

  /** This node was elected in a new term. */
  void onElected(long newTerm) {
    onLeadershipLost();
    term = newTerm;
  }

  /** Fails all waiting requests. */
  void onLeadershipLost() {
    term = 0;
    Round interrupted = round;
    round = null;
    List<CompletableFuture<Void>> failed = waiting;
    waiting = new ArrayList<>();
    if (interrupted != null) {
      refuse(interrupted.questions);
    }
    refuse(failed);
  }

  private void refuse(List<CompletableFuture<Void>> questions) {
    questions.forEach(question ->
        question.completeExceptionally(
            new RefusedByNodeException(Explanation.LEADERSHIP_NOT_CONFIRMED.of(self))));
  }

  /**
   * Confirms that this node leads now.
   *
   * @return completes on the Raft thread when a majority has confirmed it; fails when this node
   *     stops leading or no majority answers in time
   */
  CompletableFuture<Void> confirm() {
    CompletableFuture<Void> question = new CompletableFuture<>();
    waiting.add(question);
    if (term == 0) {
      onLeadershipLost();
    } else if (round == null) {
      startRound();
    }
    return question;
  }

  private void startRound() {
    Round next = new Round(term, waiting);
    waiting = new ArrayList<>();
    round = next;
    next.start();
  }

  private void finish(Round finished, boolean confirmed) {
    round = null;
    if (!waiting.isEmpty()) {
      startRound();
    }
    if (confirmed) {
      finished.questions.forEach(question -> question.complete(null));
    } else {
      refuse(finished.questions);
    }
  }

  private final class Round {
    private final long ofTerm;
    private final List<CompletableFuture<Void>> questions;
    private final Set<NodeId> asked = new HashSet<>();
    private final Set<NodeId> confirmed = new HashSet<>();
    private Duration elapsed = Duration.ZERO;

    Round(long ofTerm, List<CompletableFuture<Void>> questions) {
      this.ofTerm = ofTerm;
      this.questions = questions;
    }

    void start() {
      confirmed.add(self);
      int missing = missingConfirmations();
      if (missing <= 0) {
        finish(this, true);
        return;
      }
      scheduleRetry(timeout);
      List<NodeId> others = unconfirmedVoters();
      others.subList(0, Math.min(missing, others.size())).forEach(this::requestConfirmation);
    }

    private void scheduleRetry(Duration wait) {
      voters.schedule(
          wait,
          () -> {
            if (isFinished()) {
              return;
            }
            elapsed = elapsed.plus(wait);
            if (elapsed.compareTo(limit) >= 0) {
              finish(this, false);
              return;
            }
            scheduleRetry(wait.multipliedBy(2));
            unconfirmedVoters().forEach(this::requestConfirmation);
          });
    }

    /** How many more voters are needed for a majority. */
    private int missingConfirmations() {
      Set<NodeId> all = voters.all();
      long have = all.stream().filter(confirmed::contains).count();
      return (int) (all.size() / 2 + 1 - have);
    }

    private List<NodeId> unconfirmedVoters() {
      List<NodeId> others = new ArrayList<>(answeredLast);
      Set<NodeId> all = voters.all();
      others.retainAll(all);
      all.stream().filter(voter -> !others.contains(voter)).sorted().forEach(others::add);
      others.removeAll(confirmed);
      return others;
    }

    private void requestConfirmation(NodeId voter) {
      asked.add(voter);
      var _ =
          voters
              .sendHeartbeat(voter, ofTerm)
              .whenComplete((accepted, error) ->
                  voters.runOnRaftThread(() -> onResponse(voter, error == null && accepted)));
    }

    private void onResponse(NodeId voter, boolean accepted) {
      if (isFinished()) {
        return;
      }
      answeredLast.remove(voter);
      if (accepted) {
        answeredLast.addFirst(voter);
        confirmed.add(voter);
        if (missingConfirmations() <= 0) {
          finish(this, true);
        }
      } else {
        unconfirmedVoters().stream()
            .filter(other -> !asked.contains(other))
            .forEach(this::requestConfirmation);
      }
    }

    private boolean isFinished() {
      return round != this;
    }
  }
}
