package io.lifeboat.cluster.workload;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records client operations on single keys for the linearizability check. An operation has one call
 * and one end, however often it was sent.
 *
 * <p>A key is followed from its first operation on, or never. If there are more than {@value
 * #PER_SECOND} operations a second for a long time, or {@value #PER_SECOND_OF_A_KEY} on one key,
 * <em>the busiest keys are no longer followed</em>. Their history is complete up to that moment,
 * with open operations as not known, so it can still be checked. No history has a gap.
 *
 * <p>Thread-safe.
 */
public final class OperationRecorder {
  static final int PER_SECOND = 2_500;

  /** A busier key always has open operations, and those cannot be judged while the run goes on. */
  static final int PER_SECOND_OF_A_KEY = 500;

  /** How many operations one fact holds, so that its line in a recording stays readable. */
  static final int IN_A_FACT = 5_000;

  static final int IN_A_BURST = 10_000;
  static final int KEYS = 10_000;

  /** Of those, how many may lack the own prefix, so that they cannot crowd out the load's. */
  static final int OTHER_KEYS = 2_000;

  private static final String RESTORE = "restore";
  private static final double MICROS_PER_SECOND = 1e6;

  private final LongSupplier nowMicros;
  private final String ownPrefix;

  private final Map<String, TrackedKey> followed = new HashMap<>();
  private final LinkedHashSet<Call> underWay = new LinkedHashSet<>();
  private final Map<String, ClientNames> clients = new HashMap<>();
  private List<ClientOperation> ended = new ArrayList<>();
  private boolean othersStartAbsent;
  private boolean takesNewKeys = true;
  private final OperationBudget allowance = new OperationBudget(PER_SECOND);
  private int otherKeys;
  private long notFollowed;
  private long number;

  /** Whether the last fact was complete up to its own time. */
  private boolean settled = true;

  /**
   * @param nowMicros the clock of the facts
   * @param ownPrefix the prefix of the keys that only this run writes
   * @param startsEmpty whether other keys are absent too when the run starts; if they may have
   *     values, they are not followed
   */
  public OperationRecorder(LongSupplier nowMicros, String ownPrefix, boolean startsEmpty) {
    this.nowMicros = nowMicros;
    this.ownPrefix = ownPrefix;
    this.othersStartAbsent = startsEmpty;
  }

  /** The data of a followed key. */
  private static final class TrackedKey {
    /** The number of recent operations, to find the busiest keys. */
    long lately;

    final OperationBudget allowance = new OperationBudget(PER_SECOND_OF_A_KEY);
  }

  /** A token bucket for operations. */
  private static final class OperationBudget {
    private final int perSecond;
    private double left = IN_A_BURST;
    private long atMicros;

    OperationBudget(int perSecond) {
      this.perSecond = perSecond;
    }

    /** Spends one token. If there is none, returns false and grants those of one second. */
    boolean tryAcquire(long now) {
      double earned = (now - atMicros) / MICROS_PER_SECOND * perSecond;
      left = Math.min(IN_A_BURST, left + earned) - 1;
      atMicros = now;
      if (left >= 0) {
        return true;
      }
      left = perSecond;
      return false;
    }
  }

  /** Names the clients of one kind. Each has at most one operation at a time. */
  private static final class ClientNames {
    private final ArrayList<String> free = new ArrayList<>();
    private int namesIssued;

    String next(String kind) {
      return free.isEmpty() ? kind + "-" + ++namesIssued : free.removeLast();
    }
  }

  /** An operation that was called and has not ended. */
  public final class Call {
    private final ClientNames names;
    private final String client;
    private final Operation operation;
    private final long calledMicros;

    private Call(ClientNames names, String client, Operation operation, long calledMicros) {
      this.names = names;
      this.client = client;
      this.operation = operation;
      this.calledMicros = calledMicros;
    }

    /** Call this once, when the client has its answer or has given up. */
    public void complete(OperationResult result) {
      recordResult(this, result);
    }
  }

  /**
   * Records the call of an operation. Call this before it is sent.
   *
   * @param kind the kind of client, such as "operator"
   */
  public synchronized Call recordCall(String kind, Operation operation) {
    ClientNames names = clients.computeIfAbsent(kind, k -> new ClientNames());
    Call call = new Call(names, names.next(kind), operation, nowMicros.getAsLong());
    if (isSingleKey(operation) && isTracked(operation.key())) {
      underWay.add(call);
    }
    return call;
  }

  /**
   * Records an operation from its call to its end.
   *
   * @param send sends it
   */
  public CompletableFuture<OperationResult> track(
      String kind, Operation operation, Supplier<CompletableFuture<OperationResult>> send) {
    Call call = recordCall(kind, operation);
    return send.get().whenComplete((result, error) -> call.complete(result));
  }

  private static boolean isSingleKey(Operation operation) {
    return switch (operation) {
      case Operation.Put _, Operation.CompareAndSet _, Operation.Delete _, Operation.Get _ -> true;
      case Operation.Scan _, Operation.Mark _, Operation.Restore _ -> false;
    };
  }

  private boolean isTracked(String key) {
    if (followed.containsKey(key)) {
      return true;
    }
    boolean startsAbsent = key.startsWith(ownPrefix) || othersStartAbsent;
    if (!takesNewKeys || !startsAbsent) {
      return false;
    }
    if (followed.size() >= KEYS) {
      takesNewKeys = false;
      return false;
    }
    followed.put(key, new TrackedKey());
    if (!key.startsWith(ownPrefix) && ++otherKeys == OTHER_KEYS) {
      othersStartAbsent = false;
    }
    return true;
  }

  private synchronized void recordResult(Call call, OperationResult result) {
    boolean mayActLater = call.operation.isWrite() && result instanceof OperationResult.NotKnown;
    if (!mayActLater) {
      call.names.free.add(call.client);
    }
    if (!underWay.remove(call)) {
      notFollowed += isSingleKey(call.operation) ? 1 : 0;
      return;
    }
    long now = nowMicros.getAsLong();
    ClientOperation operation = toClientOperation(call, result, now);
    if (operation == null) {
      return;
    }
    ended.add(operation);
    if (call.names.equals(clients.get(RESTORE))) {
      return; // a restore writes all keys at once, which does not make them busy
    }
    TrackedKey key = followed.get(call.operation.key());
    if (key != null) {
      key.lately++;
      if (!key.allowance.tryAcquire(now)) {
        takesNewKeys = false;
        untrack(Set.of(call.operation.key()));
      }
    }
    if (!allowance.tryAcquire(now)) {
      untrackBusiestKeys();
    }
  }

  /**
   * The operation as its client saw it; null when it does not matter for the key: refused
   * operations, reads without an answer, and reads that a replica answered and marked as possibly
   * stale.
   */
  private @Nullable ClientOperation toClientOperation(Call call, OperationResult result, long now) {
    return switch (result) {
      case OperationResult.Ok ok -> {
        Versioned entry = ok.entry();
        boolean refused = call.operation instanceof Operation.CompareAndSet && entry == null;
        yield createOperation(
            call, refused ? OperationEnding.FAILED : OperationEnding.OK, now, entry, ok.leader());
      }
      case OperationResult.NotKnown _ ->
          call.operation.isWrite() ? indeterminateOperation(call) : null;
      case OperationResult.Fail _, OperationResult.Stale _ -> null;
    };
  }

  private static ClientOperation indeterminateOperation(Call call) {
    return createOperation(call, OperationEnding.NOT_KNOWN, null, null, null);
  }

  private static ClientOperation createOperation(
      Call call,
      OperationEnding ending,
      @Nullable Long endedMicros,
      @Nullable Versioned entry,
      @Nullable NodeId answeredBy) {
    ClientAction action = ClientAction.READ;
    String argument = null;
    String expected = null;
    String result = null;
    Long revision = entry == null ? null : (Long) entry.revision();
    switch (call.operation) {
      case Operation.Put put -> {
        action = ClientAction.WRITE;
        argument = ShortValue.of(put.value());
      }
      case Operation.CompareAndSet swap -> {
        action = ClientAction.COMPARE_AND_SET;
        argument = ShortValue.of(swap.value());
        expected = swap.expected() == null ? null : ShortValue.of(swap.expected());
      }
      case Operation.Delete _ -> {
        action = ClientAction.DELETE;
        revision = null; // the answer contains the entry that was removed
      }
      default -> result = entry == null ? null : ShortValue.of(entry.value());
    }
    return new ClientOperation(
        call.client,
        ShortValue.of(call.operation.key()),
        action,
        argument,
        expected,
        result,
        ending,
        call.calledMicros,
        endedMicros,
        revision,
        answeredBy);
  }

  // Keys that are not followed

  /** Keeps the quietest keys, which together have half of the operations. */
  private void untrackBusiestKeys() {
    takesNewKeys = false;
    List<Map.Entry<String, TrackedKey>> keys = new ArrayList<>(followed.entrySet());
    keys.sort(
        Comparator.<Map.Entry<String, TrackedKey>>comparingLong(key -> key.getValue().lately)
            .thenComparing(Map.Entry::getKey));
    long all = keys.stream().mapToLong(key -> key.getValue().lately).sum();
    long kept = 0;
    Set<String> leave = new HashSet<>();
    for (Map.Entry<String, TrackedKey> key : keys) {
      kept += key.getValue().lately;
      if (kept > all / 2) {
        leave.add(key.getKey());
      }
      key.getValue().lately = 0;
    }
    untrack(leave);
  }

  /** Ends the history of these keys. Their open operations may or may not take effect. */
  private void untrack(Set<String> keys) {
    followed.keySet().removeAll(keys);
    List<Call> open =
        underWay.stream().filter(call -> keys.contains(call.operation.key())).toList();
    for (Call call : open) {
      underWay.remove(call);
      if (call.operation.isWrite()) {
        ended.add(indeterminateOperation(call));
      }
    }
  }

  /**
   * Unseen clients may write this key. Neither it nor a new key without the own prefix is followed
   * from now on.
   */
  public synchronized void leaveOut(String key) {
    othersStartAbsent = false;
    if (!key.startsWith(ownPrefix) && followed.containsKey(key)) {
      untrack(Set.of(key));
    }
  }

  public synchronized Set<String> followedKeys() {
    return ImmutableSet.copyOf(followed.keySet());
  }

  /**
   * Records a restore as one write or delete of each followed key. Call this before its commit is
   * sent.
   *
   * @return takes the result of the commit, once
   */
  public synchronized Consumer<OperationResult> recordRestore(List<KeyValueEntry> entries) {
    Map<String, Operation> writes = new TreeMap<>();
    followed.keySet().forEach(key -> writes.put(key, new Operation.Delete(key)));
    for (KeyValueEntry each : entries) {
      String key = each.key();
      if (followed.containsKey(key)) {
        writes.put(key, new Operation.Put(key, each.entry().value()));
      } else if (key.startsWith(ownPrefix)) {
        takesNewKeys = false;
      } else {
        othersStartAbsent = false;
      }
    }
    List<Call> calls = writes.values().stream().map(write -> recordCall(RESTORE, write)).toList();
    return result -> calls.forEach(call -> call.complete(result));
  }

  // The facts

  /** The operations that ended since the last call; empty when there is nothing to report. */
  public synchronized List<Fact.OperationHistory> drainCompleted() {
    long complete = underWay.isEmpty() ? nowMicros.getAsLong() : underWay.getFirst().calledMicros;
    if (ended.isEmpty() && notFollowed == 0 && settled) {
      return List.of();
    }
    settled = underWay.isEmpty();
    List<Fact.OperationHistory> facts = new ArrayList<>();
    List<ClientOperation> rest = ended;
    while (rest.size() > IN_A_FACT) {
      List<ClientOperation> part = rest.subList(0, IN_A_FACT);
      rest = rest.subList(IN_A_FACT, rest.size());
      long until =
          rest.stream().mapToLong(ClientOperation::calledMicros).reduce(complete, Math::min);
      facts.add(new Fact.OperationHistory(++number, part, until, 0));
    }
    facts.add(new Fact.OperationHistory(++number, rest, complete, notFollowed));
    ended = new ArrayList<>();
    notFollowed = 0;
    return List.copyOf(facts);
  }

  /** The remaining operations at the end of the run. Open ones end as not known. */
  public synchronized List<Fact.OperationHistory> drainRemaining() {
    takesNewKeys = false;
    untrack(ImmutableSet.copyOf(followed.keySet()));
    return drainCompleted();
  }
}
