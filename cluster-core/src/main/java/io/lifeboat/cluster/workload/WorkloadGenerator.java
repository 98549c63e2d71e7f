package io.lifeboat.cluster.workload;

import io.lifeboat.cluster.degradation.ShopMix;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The built-in client. It starts operations at a steady rate, whether earlier ones have been
 * answered or not, up to {@value #IN_FLIGHT_LIMIT} open ones. It reports those that it skips, and
 * how late it sends the others, so that an outage cannot hide by slowing the load down. A seed
 * determines keys and kinds, but not the time at which an operation reaches the cluster.
 *
 * <p>A light load can be {@linkplain #setBatched sent in batches}. The number of operations is the
 * same, but the engine replicates several with one message.
 */
public final class WorkloadGenerator {
  private static final String CLIENT = "client";
  private static final int IN_FLIGHT_LIMIT = 512;
  private static final long FINE_TICK_MS = 5;
  private static final long COARSE_TICK_MS = 20;
  private static final long BATCH_MS = 250;
  private static final int COARSE_UP_TO_RATE = 100;

  /**
   * For a burst on a load without priorities, so that there is something to shed and to protect.
   */
  private static final RequestMix BURST_PRIORITIES = new RequestMix(10, 40, 0, 0, false);

  /** Without batch requests, twice the capacity fits, and leaves a little for some of them. */
  private static final RequestMix OVERLOAD_MIX = new RequestMix(15, 55, 15, 5, false);

  /** Local reads would bypass the queue, and make a service in a retry storm look available. */
  private static final RequestMix IMPATIENT_MIX = new RequestMix(15, 55, 15, 0, false);

  /**
   * In a storm, fewer keys would always have open attempts, which the check of linearizability must
   * keep in memory.
   */
  private static final int IMPATIENT_KEYS = 500;

  private static final int OVERLOAD_WRITE_PERCENT = 40;

  private static final double GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

  /** The hot key, while there is one. It is always the same. */
  private static final int HOT_KEY = 0;

  private final Gateway gateway;
  private final WriteLedger ledger;
  private final OperationRecorder recorder;
  private final ScheduledExecutorService thread;
  private final LongSupplier runningMicros;
  private final Random random;
  private final String keyPrefix;
  private final AtomicInteger openRequests = new AtomicInteger();
  private final AtomicInteger inFlight = new AtomicInteger();

  private WorkloadSettings settings;
  private ExtraLoad strain = ExtraLoad.NONE;
  private @Nullable ShopMix shop;
  private boolean held;
  private boolean running;
  private boolean batched;
  private @Nullable ScheduledFuture<?> ticking;
  private long startedMicros;
  private long issued;
  private double shopDraw;
  private long writeCount;
  private long extraIssued;
  private long hotIssued;

  /**
   * @param runningMicros a clock that stands still while the machine pauses
   * @param keyPrefix distinguishes the keys from those of earlier runs with the same data
   */
  public WorkloadGenerator(
      Gateway gateway,
      WriteLedger ledger,
      OperationRecorder recorder,
      ScheduledExecutorService thread,
      LongSupplier runningMicros,
      WorkloadSettings settings,
      long seed,
      String keyPrefix) {
    this.gateway = gateway;
    this.ledger = ledger;
    this.recorder = recorder;
    this.thread = thread;
    this.runningMicros = runningMicros;
    this.settings = settings;
    this.random = new Random(seed);
    this.keyPrefix = keyPrefix;
    updateShop();
  }

  public synchronized WorkloadSettings settings() {
    return settings;
  }

  /** Changes the settings. */
  public synchronized void apply(WorkloadSettings next) {
    tick();
    settings = next;
    updateShop();
    restart();
  }

  /** Changes the load that faults add. */
  public synchronized void setExtraLoad(ExtraLoad next) {
    tick();
    int before = rate();
    strain = next;
    updateShop();
    if (rate() != before) {
      restart();
    }
  }

  /**
   * The load that faults add.
   *
   * @param extraPerSecond additional operations a second, even when the load is off
   * @param hotPercent share of all operations for one key, 0 to 100
   * @param overloadPerSecond operations of all classes in place of the load; 0 for none
   * @param searchPercent that of the overload, if it has one
   */
  public record ExtraLoad(
      int extraPerSecond, int hotPercent, int overloadPerSecond, @Nullable Integer searchPercent) {
    public static final ExtraLoad NONE = new ExtraLoad(0, 0, 0, null);
  }

  /** The number of operations that faults have added so far. */
  public record ExtraCounts(long extra, long hot) {}

  public synchronized ExtraCounts extraCounts() {
    return new ExtraCounts(extraIssued, hotIssued);
  }

  private void updateShop() {
    boolean wasShop = shop != null;
    if (settings.classes().shop() || strain.searchPercent() != null) {
      shop =
          isOverload()
              ? ShopMix.ofOverload(strain.searchPercent())
              : ShopMix.usual(settings.writePercent());
    } else {
      shop = null;
    }
    if (wasShop != (shop != null)) {
      gateway.setShop(shop != null);
    }
  }

  private int rate() {
    int usual = settings.enabled() ? settings.operationsPerSecond() : 0;
    int overload =
        shop == null ? strain.overloadPerSecond() : shop.rateFor(strain.overloadPerSecond());
    return (isOverload() ? overload : usual) + strain.extraPerSecond();
  }

  private boolean isOverload() {
    return strain.overloadPerSecond() > 0;
  }

  private void restart() {
    stop();
    if (rate() > 0) {
      startedMicros = runningMicros.getAsLong();
      issued = 0;
      running = true;
      schedule();
    }
  }

  private void schedule() {
    cancelTick();
    if (running && !isBatched()) {
      ticking = thread.scheduleWithFixedDelay(this::tick, 0, tickMs(), TimeUnit.MILLISECONDS);
    }
  }

  private long tickMs() {
    if (isBatched()) {
      return BATCH_MS;
    }
    return rate() <= COARSE_UP_TO_RATE || isOverload() ? COARSE_TICK_MS : FINE_TICK_MS;
  }

  private boolean isBatched() {
    return held || (batched && rate() <= COARSE_UP_TO_RATE);
  }

  /**
   * Sets whether a load of up to {@value #COARSE_UP_TO_RATE} operations a second waits for {@link
   * #sendBatch}. When this ends, the operations that are due are sent at once.
   */
  public synchronized void setBatched(boolean on) {
    sendBatch();
    boolean before = isBatched();
    batched = on;
    if (isBatched() != before) {
      schedule();
    }
  }

  /**
   * Starts the operations that are due, if the load waits for this. Call it four times a second.
   */
  public synchronized void sendBatch() {
    if (isBatched()) {
      tick();
    }
  }

  /** Stops the load. Open operations continue. */
  public synchronized void stop() {
    running = false;
    cancelTick();
  }

  /** Also stops what faults add to a load that is off, because an audit needs the writes to end. */
  public synchronized void stopIfSwitchedOff() {
    if (!settings.enabled()) {
      stop();
    }
  }

  private void cancelTick() {
    if (ticking != null) {
      ticking.cancel(false);
      ticking = null;
    }
  }

  /** Makes the clients wait, whatever the settings are. What becomes due meanwhile is not sent. */
  public synchronized void pause() {
    held = true;
    schedule();
  }

  /** Continues after {@link #pause}. */
  public synchronized void resume() {
    tick();
    held = false;
    restart();
  }

  /** The number of open attempts, or of open requests if more of those wait for a retry. */
  public int inFlight() {
    return Math.max(inFlight.get(), openRequests.get());
  }

  private synchronized void tick() {
    if (!running) {
      return;
    }
    long elapsedMicros = runningMicros.getAsLong() - startedMicros;
    long due = elapsedMicros * rate() / 1_000_000;
    // Sending all that a blocked client has missed would be a burst that no fault asked for.
    long lastMissed = due - rate() / (rate() <= COARSE_UP_TO_RATE ? 2 : 4) - 1;
    while (issued < due) {
      issued++;
      // An operation is due with the tick or batch that follows its place in the schedule.
      long dueMicros = issued * 1_000_000 / rate() + tickMs() * 1_000;
      issue(Math.max(0, elapsedMicros - dueMicros), issued <= lastMissed);
    }
  }

  private void issue(long lateMicros, boolean missed) {
    boolean extra = strain.extraPerSecond() > 0 && random.nextInt(rate()) < strain.extraPerSecond();
    RequestClass ofShop = shop == null ? null : nextOf(shop);
    RequestPriority priority = ofShop == null ? randomPriority(extra) : ofShop.priority();
    if (missed || held || inFlight.get() >= inFlightLimit(priority)) {
      gateway.recordNotSent(priority, ofShop == null ? null : ofShop.kind(), lateMicros);
      return;
    }
    if (extra || isOverload()) {
      extraIssued++;
    }
    boolean hot = random.nextInt(100) < strain.hotPercent();
    if (hot) {
      hotIssued++;
    }
    String key = keyPrefix + (hot ? HOT_KEY : random.nextInt(keyCount()));
    RequestKind kind = ofShop == null ? randomKind() : ofShop.kind();
    Operation operation =
        switch (kind) {
          case WRITE -> new Operation.Put(key, nextValue());
          // The cost of a search is artificial, so that a large store does not make it more.
          case SCAN -> new Operation.Scan(ofShop == null ? keyPrefix : key);
          default -> new Operation.Get(key);
        };
    openRequests.incrementAndGet();
    var _ =
        gateway
            .submitFromLoad(
                new RequestClass(kind, priority),
                operation,
                lateMicros,
                attempt -> () -> sendChecked(operation, attempt))
            .whenComplete((_, _) -> openRequests.decrementAndGet());
  }

  /** For the checks each attempt is an operation, because each can take effect. */
  private synchronized CompletableFuture<OperationResult> sendChecked(
      Operation operation, Gateway.Attempt attempt) {
    if (held || !running) {
      return CompletableFuture.completedFuture(
          new OperationResult.Fail(OperationResult.Reason.CLOSED));
    }
    OptionalLong restores = ledger.settledRestores();
    long floor = ledger.acknowledgedRevision(operation.key());
    inFlight.incrementAndGet();
    return recorder
        .track(CLIENT, operation, attempt::send)
        .whenComplete((result, error) -> {
          if (operation instanceof Operation.Put(String key, String value)) {
            ledger.recordWrite(key, value, result);
          } else if (operation instanceof Operation.Get) {
            // A read that has waited through a restore need not see what that has replaced.
            ledger.recordRead(ledger.settledRestores().equals(restores) ? floor : 0, result);
          }
          inFlight.decrementAndGet();
        });
  }

  /**
   * The client must not skip a critical operation for which the gateway has a place. In an overload
   * it skips none, so that it is the gateway that refuses them.
   */
  private int inFlightLimit(RequestPriority priority) {
    if (isOverload()) {
      return 2 * Gateway.MAX_BACKLOG;
    }
    boolean reserved = priority == RequestPriority.CRITICAL && gateway.isPrioritizing();
    return IN_FLIGHT_LIMIT + (reserved ? Gateway.CRITICAL_RESERVE : 0);
  }

  private int keyCount() {
    return gateway.hasImpatientClients()
        ? Math.max(IMPATIENT_KEYS, settings.keys())
        : settings.keys();
  }

  private RequestMix mix() {
    if (!isOverload()) {
      return settings.classes();
    }
    return gateway.hasImpatientClients() ? IMPATIENT_MIX : OVERLOAD_MIX;
  }

  /** Steps of the golden ratio spread evenly, so that even a rare request occurs every second. */
  private RequestClass nextOf(ShopMix mix) {
    shopDraw = (shopDraw + GOLDEN_RATIO) % 1;
    return mix.requestAt(shopDraw).requestClass();
  }

  private RequestPriority randomPriority(boolean isExtra) {
    boolean allNormal = mix().criticalPercent() + mix().batchPercent() == 0;
    RequestMix mix = isExtra && allNormal ? BURST_PRIORITIES : mix();
    int draw = random.nextInt(100);
    if (draw < mix.criticalPercent()) {
      return RequestPriority.CRITICAL;
    }
    return draw < mix.criticalPercent() + mix.batchPercent()
        ? RequestPriority.BATCH
        : RequestPriority.NORMAL;
  }

  private RequestKind randomKind() {
    if (random.nextInt(100) < (isOverload() ? OVERLOAD_WRITE_PERCENT : settings.writePercent())) {
      return RequestKind.WRITE;
    }
    RequestMix mix = mix();
    int draw = random.nextInt(100);
    if (draw < mix.scanPercent()) {
      return RequestKind.SCAN;
    }
    return draw < mix.scanPercent() + mix.localPercent()
        ? RequestKind.LOCAL_READ
        : RequestKind.LINEARIZABLE_READ;
  }

  private String nextValue() {
    String number = Long.toString(++writeCount);
    return number + ".".repeat(Math.max(0, settings.valueBytes() - number.length()));
  }
}
