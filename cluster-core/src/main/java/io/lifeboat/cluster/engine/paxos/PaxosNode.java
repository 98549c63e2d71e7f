package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One node of a Multi-Paxos replicated log (PMS §3): acceptor, learner, and sometimes the leader.
 * It receives messages and ticks, and {@link #step} returns their effects. It uses no clock, thread
 * or disk, so the same schedule always has the same result, and ten thousand random schedules run
 * in a minute.
 */
final class PaxosNode {
  private final NodeId self;
  private final List<NodeId> members;
  private final Timing timing;
  private final Random random;
  private final PaxosDurableState durableState;
  private final Outbox outbox;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Proposer proposer;

  private @Nullable Rejoin rejoin;
  private Ballot highestSeen = Ballot.NONE;
  private @Nullable NodeId leader;
  private int silentTicks;
  private long ticks;
  private int timeoutTicks;
  private boolean overtaken;
  private long inquiryNumber;
  private final Set<NodeId> consents = new HashSet<>();

  /**
   * @param durableState the state recovered from disk, or an empty one
   * @param random randomises the election timeout
   */
  PaxosNode(
      NodeId self,
      List<NodeId> members,
      Timing timing,
      PaxosDurableState durableState,
      Random random) {
    this(self, members, timing, durableState, random, Acceptor::new, Takeover::new);
  }

  /** Lets tests inject bugs into the acceptor and into phase 1. */
  PaxosNode(
      NodeId self,
      List<NodeId> members,
      Timing timing,
      PaxosDurableState durableState,
      Random random,
      AcceptorFactory acceptors,
      Supplier<Takeover> takeovers) {
    this.self = self;
    this.members = List.copyOf(members);
    this.timing = timing;
    this.random = random;
    this.durableState = durableState;
    this.outbox = new Outbox(self, this.members, durableState);
    this.acceptor = acceptors.create(durableState, outbox);
    this.learner = new Learner(durableState, outbox);
    this.proposer = new Proposer(self, this.members, timing, acceptor, learner, outbox, takeovers);
    this.timeoutTicks = randomElectionTimeout();
    DiskRecord.Wiped wiped = durableState.pendingWipe();
    if (wiped != null) {
      rejoin = new Rejoin(self, this.members, wiped, durableState, learner, outbox);
    }
  }

  /** Makes a node's acceptor. */
  interface AcceptorFactory {
    Acceptor create(PaxosDurableState durableState, Outbox outbox);
  }

  private int randomElectionTimeout() {
    return timing.election() + random.nextInt(timing.election());
  }

  // State

  /** Its role. A wiped node is promotable until it has rejoined. */
  Role role() {
    if (rejoin != null) {
      return Role.PROMOTABLE;
    }
    if (proposer.isLeader()) {
      return Role.LEADER;
    }
    return proposer.isPreparing() ? Role.CANDIDATE : Role.FOLLOWER;
  }

  /**
   * Its own ballot while it is the leader or a candidate, otherwise the ballot that it has
   * promised.
   */
  Ballot ballot() {
    return isProposing() ? proposer.ballot() : acceptor.promisedBallot();
  }

  private boolean isProposing() {
    return proposer.isLeader() || proposer.isPreparing();
  }

  /** The current leader, possibly this node; null if it knows of none. */
  @Nullable NodeId leader() {
    return leader;
  }

  /** Whether it leads and has learned all earlier decisions. */
  boolean isReady() {
    return proposer.isReady();
  }

  /** Whether it was wiped, and cannot vote again before further members answer. */
  boolean lacksRejoinAnswers() {
    return rejoin != null && rejoin.lacksAnswers();
  }

  long decidedSlot() {
    return learner.decidedSlot();
  }

  /** The last slot for which it knows a decree or has voted. */
  long lastSlot() {
    return durableState.votes().isEmpty()
        ? durableState.decidedSlot()
        : Math.max(durableState.decidedSlot(), durableState.votes().lastKey());
  }

  @Nullable PhaseOneResult phaseOneResult() {
    return proposer.phaseOneResult();
  }

  Ballot highestSeenBallot() {
    return highestSeen;
  }

  PaxosDurableState memory() {
    return durableState;
  }

  // Requests

  /** Returns the effects of the inputs since the last call. */
  Effects step() {
    return outbox.drain();
  }

  /** Proposes a decree. Returns false if this node is not the leader or has no capacity. */
  boolean propose(Decree decree) {
    if (!proposer.hasCapacity()) {
      return false;
    }
    proposer.propose(decree);
    return true;
  }

  /** Starts a read. A later step reports whether it may be answered from the state. */
  void read(long id) {
    proposer.read(id);
  }

  // Time

  /** The election timeout that it drew. */
  int timeoutTicks() {
    return timeoutTicks;
  }

  /** How long its election timer has run; 0 if it has none. */
  int timerTicks() {
    return rejoin != null || proposer.isLeader() ? 0 : silentTicks;
  }

  /** Advances the timers by one tick, and returns whether the election timer ran out. */
  boolean tick() {
    silentTicks++;
    // Uses ticks, not silentTicks, which every message from a busy leader resets.
    if (++ticks % timing.heartbeat() == 0) {
      learner.retryFetch();
      if (rejoin != null) {
        rejoin.sendRequests();
      }
    }
    if (rejoin != null) {
      return false;
    }
    if (proposer.isLeader()) {
      if (!proposer.tick()) {
        follow(null);
      }
    } else if (silentTicks >= timeoutTicks) {
      leader = null;
      startElection();
      return true;
    } else if (proposer.isPreparing() && silentTicks % timing.heartbeat() == 0) {
      proposer.resendPrepare();
    }
    return false;
  }

  /**
   * Starts an election. A proposer that was preempted, and has not heard from its rival as leader,
   * retries without an inquiry.
   */
  private void startElection() {
    silentTicks = 0;
    timeoutTicks = randomElectionTimeout();
    if (overtaken) {
      overtaken = false;
      campaign();
      return;
    }
    proposer.stop();
    consents.clear();
    consents.add(self);
    inquiryNumber++;
    outbox.broadcast(new PaxosMessage.Inquiry(inquiryNumber));
    campaignIfMajorityConsents();
  }

  private void campaignIfMajorityConsents() {
    if (consents.size() > members.size() / 2) {
      consents.clear();
      campaign();
    }
  }

  /** Tries to become leader. This is always safe, but useful only when there is no leader. */
  void campaign() {
    if (rejoin != null) {
      return;
    }
    leader = null;
    proposer.prepare(highestSeen);
    updateLeaderIfElected();
  }

  /** Starts phase 1 on request, with a full timeout to complete it. */
  void forceCampaign() {
    follow(null);
    campaign();
  }

  /** Stops leading. */
  void stepDown() {
    follow(null);
  }

  private void updateLeaderIfElected() {
    if (proposer.isLeader()) {
      leader = self;
    }
  }

  /** Follows another node, or none if the node is null. */
  private void follow(@Nullable NodeId node) {
    proposer.stop();
    consents.clear();
    leader = node;
    silentTicks = 0;
    timeoutTicks = randomElectionTimeout();
  }

  // Messages

  void receive(NodeId from, PaxosMessage message) {
    learner.onPeerHeard(from);
    Rejoin rejoining = rejoin;
    if (rejoining == null) {
      handle(from, message);
      return;
    }
    switch (message) {
      case PaxosMessage.RejoinResponse answer -> rejoining.onResponse(from, answer);
      case PaxosMessage.RejoinRequest _,
          PaxosMessage.Fetch _,
          PaxosMessage.Decided _,
          PaxosMessage.State _ ->
          handle(from, message);
      default -> {
        // It must not promise, accept or confirm a leader yet.
      }
    }
    if (rejoining.tryFinish()) {
      rejoin = null;
      follow(null);
    }
  }

  private void handle(NodeId from, PaxosMessage message) {
    switch (message) {
      case PaxosMessage.Inquiry(long number) -> {
        if (!proposer.isLeader() && silentTicks >= timing.election() / 2) {
          outbox.send(from, new PaxosMessage.Consent(number));
        }
      }
      case PaxosMessage.Consent(long number) -> {
        if (number == inquiryNumber && !consents.isEmpty()) {
          consents.add(from);
          campaignIfMajorityConsents();
        }
      }
      case PaxosMessage.Prepare prepare -> onPrepare(from, prepare);
      case PaxosMessage.Promise promise -> {
        proposer.onPromise(from, promise);
        updateLeaderIfElected();
      }
      case PaxosMessage.Accept accept -> {
        if (acceptor.accept(accept.ballot(), accept.slot(), accept.decree())) {
          outbox.send(from, new PaxosMessage.Accepted(accept.ballot(), accept.slot()));
          onLeaderMessage(from, accept.ballot(), accept.decided());
        } else {
          reject(from, accept.ballot());
        }
      }
      case PaxosMessage.Accepted accepted -> proposer.onAccepted(from, accepted);
      case PaxosMessage.Rejected rejected -> onRejected(rejected);
      case PaxosMessage.Heartbeat heartbeat -> {
        if (acceptor.promise(heartbeat.ballot())) {
          outbox.send(from, new PaxosMessage.Following(heartbeat.ballot(), heartbeat.number()));
          onLeaderMessage(from, heartbeat.ballot(), heartbeat.decided());
        } else {
          reject(from, heartbeat.ballot());
        }
      }
      case PaxosMessage.Following following -> proposer.onHeartbeatResponse(from, following);
      case PaxosMessage.Fetch(long after) -> learner.onFetchRequest(from, after);
      case PaxosMessage.Decided decided -> learner.onFetchResponse(from, decided);
      case PaxosMessage.State state -> learner.onFetchResponse(from, state);
      case PaxosMessage.RejoinRequest request ->
          outbox.send(from, acceptor.createRejoinResponse(request));
      case PaxosMessage.RejoinResponse _ -> {
        // It has rejoined already.
      }
    }
  }

  private void onPrepare(NodeId from, PaxosMessage.Prepare prepare) {
    Ballot ballot = prepare.ballot();
    highestSeen = Ballot.max(highestSeen, ballot);
    if (!acceptor.promise(ballot)) {
      reject(from, ballot);
      return;
    }
    follow(null);
    outbox.send(from, acceptor.createPromise(prepare));
  }

  private void reject(NodeId proposer, Ballot ballot) {
    outbox.send(proposer, new PaxosMessage.Rejected(ballot, acceptor.promisedBallot()));
  }

  /** Handles a message from a leader whose ballot is the highest that this node knows. */
  private void onLeaderMessage(NodeId from, Ballot ballot, long decided) {
    highestSeen = Ballot.max(highestSeen, ballot);
    if (from.equals(leader)) {
      silentTicks = 0;
    } else {
      follow(from);
    }
    overtaken = false;
    learner.onLeaderProgress(from, ballot, decided);
  }

  /**
   * Handles a rejection because of a higher ballot. If that ballot's proposer becomes leader, its
   * messages arrive shortly. Otherwise this node retries after a short random pause, which ends a
   * duel between two proposers (PMS §2.4).
   */
  private void onRejected(PaxosMessage.Rejected rejected) {
    highestSeen = Ballot.max(highestSeen, rejected.promised());
    if (isProposing() && rejected.ballot().equals(proposer.ballot())) {
      follow(null);
      overtaken = true;
      timeoutTicks = 2 * timing.heartbeat() + random.nextInt(2 * timing.heartbeat());
    }
  }
}
