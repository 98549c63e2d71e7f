package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The proposer (PMS §2.2). After phase 1 it is the distinguished proposer, or leader (§3), and
 * proposes decrees for many slots at a time, each with one round of messages.
 */
final class Proposer {
  /**
   * The maximum number of slots that are proposed but not decided. Callers must hold back further
   * decrees.
   */
  static final int WINDOW = 512;

  /** Repeating a decree of this size costs a link little more than a heartbeat. */
  private static final int SMALL_DECREE_BYTES = 512;

  private final NodeId self;
  private final List<NodeId> members;
  private final Timing timing;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Outbox outbox;
  private final Supplier<Takeover> takeovers;

  private Ballot ballot = Ballot.NONE;
  private @Nullable Takeover takeover;
  private @Nullable Term term;
  private @Nullable PhaseOneResult phaseOneResult;

  Proposer(
      NodeId self,
      List<NodeId> members,
      Timing timing,
      Acceptor acceptor,
      Learner learner,
      Outbox outbox,
      Supplier<Takeover> takeovers) {
    this.self = self;
    this.members = members;
    this.timing = timing;
    this.acceptor = acceptor;
    this.learner = learner;
    this.outbox = outbox;
    this.takeovers = takeovers;
  }

  /** The leader's volatile state. */
  private final class Term {
    final NavigableMap<Long, Proposal> open = new TreeMap<>();
    final ReadConfirmation reads = new ReadConfirmation(members.size());
    final Set<NodeId> heard = new HashSet<>();
    final long readyAt;
    long nextSlot;
    long waitedForDecided;
    int ticks;
    int silentTicks;
    int unreadyTicks;

    Term(long readyAt) {
      this.readyAt = readyAt;
      this.nextSlot = readyAt + 1;
    }
  }

  /** A proposal that is not decided. */
  private static final class Proposal {
    final Decree decree;
    final Set<NodeId> accepted = new HashSet<>();

    /** For each member, the last heartbeat that was sent before the proposal. */
    final Map<NodeId, Long> sentAfterHeartbeat = new HashMap<>();

    int ticks;

    Proposal(Decree decree) {
      this.decree = decree;
    }
  }

  boolean isPreparing() {
    return takeover != null;
  }

  boolean isLeader() {
    return term != null;
  }

  /** Whether it leads and has learned every slot that earlier leaders may have decided. */
  boolean isReady() {
    return term != null && learner.decidedSlot() >= term.readyAt;
  }

  Ballot ballot() {
    return ballot;
  }

  /** Its last successful phase 1, or null. */
  @Nullable PhaseOneResult phaseOneResult() {
    return phaseOneResult;
  }

  private boolean isMajority(int nodes) {
    return nodes > members.size() / 2;
  }

  // Phase 1

  /** Starts phase 1 with a ballot that is higher than any it has seen. */
  void prepare(Ballot highestSeen) {
    stop();
    ballot = Ballot.max(highestSeen, acceptor.promisedBallot()).next(self);
    // Persist the ballot before sending, so that it is not reused after a restart.
    acceptor.promise(ballot);
    Takeover started = takeovers.get();
    takeover = started;
    outbox.broadcast(createPrepare());
    onPromise(self, acceptor.createPromise(createPrepare()));
  }

  private PaxosMessage.Prepare createPrepare() {
    return new PaxosMessage.Prepare(ballot, learner.decidedSlot(), acceptor.incarnation());
  }

  /** Repeats the request to the acceptors that have not answered. */
  void resendPrepare() {
    Takeover asking = takeover;
    if (asking != null) {
      members.stream()
          .filter(member -> !asking.hasPromised(member))
          .forEach(member -> outbox.send(member, createPrepare()));
    }
  }

  void onPromise(NodeId from, PaxosMessage.Promise promise) {
    Takeover asking = takeover;
    if (asking == null
        || !promise.ballot().equals(ballot)
        || promise.incarnation() != acceptor.incarnation()) {
      return;
    }
    asking.add(from, promise);
    if (isMajority(asking.count())) {
      takeover = null;
      becomeLeader(asking);
    }
  }

  private void becomeLeader(Takeover won) {
    long decided = won.decidedSlot(learner.decidedSlot());
    NavigableMap<Long, Decree> proposals = won.proposals(decided);
    Term started = new Term(proposals.isEmpty() ? decided : proposals.lastKey());
    term = started;
    phaseOneResult =
        new PhaseOneResult(ballot, learner.decidedSlot(), decided, won.promises(), proposals);
    NodeId informed = won.mostUpToDateAcceptor();
    if (informed != null && !informed.equals(self)) {
      learner.catchUp(informed, decided);
    }
    sendHeartbeat(started);
    proposals.forEach((slot, decree) -> propose(started, slot, decree));
  }

  /** Stops leading or campaigning. */
  void stop() {
    if (term != null) {
      term.reads.refuse(outbox);
    }
    term = null;
    takeover = null;
  }

  // Phase 2

  boolean hasCapacity() {
    return term != null && term.nextSlot - learner.decidedSlot() <= WINDOW;
  }

  /** Proposes a decree for the next free slot. Call this only when the window has room. */
  void propose(Decree decree) {
    Term leading = term;
    if (leading != null) {
      propose(leading, leading.nextSlot++, decree);
    }
  }

  private void propose(Term leading, long slot, Decree decree) {
    if (!acceptor.accept(ballot, slot, decree)) {
      return; // it has promised a higher ballot and is about to stop leading
    }
    Proposal proposal = new Proposal(decree);
    leading.open.put(slot, proposal);
    if (decree.size() > SMALL_DECREE_BYTES) {
      members.forEach(each -> proposal.sentAfterHeartbeat.put(each, leading.reads.lastHeartbeat()));
    }
    outbox.broadcast(new PaxosMessage.Accept(ballot, slot, decree, announcedSlot(leading)));
    onAccepted(leading, self, slot);
  }

  void onAccepted(NodeId from, PaxosMessage.Accepted answer) {
    Term leading = term;
    if (leading != null && answer.ballot().equals(ballot)) {
      leading.heard.add(from);
      onAccepted(leading, from, answer.slot());
    }
  }

  private void onAccepted(Term leading, NodeId from, long slot) {
    Proposal proposal = leading.open.get(slot);
    if (proposal == null) {
      return;
    }
    proposal.accepted.add(from);
    if (isMajority(proposal.accepted.size())) {
      leading.open.remove(slot);
      learner.learn(slot, proposal.decree);
      answerReads(leading);
    }
  }

  // Leading

  void read(long id) {
    Term leading = term;
    if (leading == null) {
      outbox.refuseRead(id);
      return;
    }
    leading.reads.add(id, outbox);
    answerReads(leading);
  }

  void onHeartbeatResponse(NodeId from, PaxosMessage.Following answer) {
    Term leading = term;
    if (leading != null && answer.ballot().equals(ballot)) {
      leading.heard.add(from);
      leading.reads.onHeartbeatResponse(from, answer.number());
      answerReads(leading);
    }
  }

  private void answerReads(Term leading) {
    if (leading.reads.needsHeartbeat()) {
      sendHeartbeat(leading);
    }
    if (isReady()) {
      leading.reads.release(outbox);
    }
  }

  private void sendHeartbeat(Term leading) {
    outbox.broadcast(
        new PaxosMessage.Heartbeat(
            ballot, leading.reads.nextHeartbeatNumber(), announcedSlot(leading)));
  }

  /**
   * The slot that the leader announces as decided. Followers take their votes in this ballot for
   * the decrees up to it, so it ends before the first proposal that has no majority in this ballot.
   * The learner can be further: a fetched decree or state may come from a higher ballot.
   */
  private long announcedSlot(Term leading) {
    long firstOpen = leading.open.isEmpty() ? leading.nextSlot : leading.open.firstKey();
    return Math.min(learner.decidedSlot(), firstOpen - 1);
  }

  /**
   * Advances the leader's timers by one tick.
   *
   * @return false if it has had no majority for too long, or cannot fetch its missing decrees
   */
  boolean tick() {
    Term leading = term;
    if (leading == null) {
      return true;
    }
    if (++leading.ticks % timing.heartbeat() == 0) {
      sendHeartbeat(leading);
      answerReads(leading);
    }
    for (Map.Entry<Long, Proposal> each : leading.open.entrySet()) {
      resendProposal(leading, each.getKey(), each.getValue());
    }
    return hasMajority(leading) && checkCatchUpProgress(leading);
  }

  /**
   * Resends a proposal, because the message or its answer may have been lost. A large one may still
   * be on its way over a thin link, unless the member has answered a later heartbeat.
   */
  private void resendProposal(Term leading, long slot, Proposal proposal) {
    if (++proposal.ticks % timing.heartbeat() != 0) {
      return;
    }
    for (NodeId member : members) {
      Long sentAfter = proposal.sentAfterHeartbeat.get(member);
      if (!proposal.accepted.contains(member)
          && (sentAfter == null || leading.reads.lastAnsweredBy(member) > sentAfter)) {
        proposal.sentAfterHeartbeat.replace(member, leading.reads.lastHeartbeat());
        outbox.send(
            member, new PaxosMessage.Accept(ballot, slot, proposal.decree, announcedSlot(leading)));
      }
    }
  }

  private boolean hasMajority(Term leading) {
    if (isMajority(leading.heard.size() + 1)) {
      leading.heard.clear();
      leading.silentTicks = 0;
    }
    return ++leading.silentTicks <= 2 * timing.election();
  }

  /**
   * Whether the leader is ready or still catching up. If the node with the missing decrees is down,
   * a new phase 1 finds them elsewhere.
   */
  private boolean checkCatchUpProgress(Term leading) {
    if (isReady() || learner.decidedSlot() > leading.waitedForDecided) {
      leading.waitedForDecided = learner.decidedSlot();
      leading.unreadyTicks = 0;
    }
    return ++leading.unreadyTicks <= 2 * timing.election();
  }
}
