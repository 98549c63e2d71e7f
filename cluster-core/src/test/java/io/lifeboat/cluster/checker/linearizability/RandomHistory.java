package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Random operations on one key that a correct store answers: each takes effect at a moment between
 * its call and its answer. A fault can be planted by changing what a read returned.
 */
final class RandomHistory {

  /** What occurs in a history. */
  enum Mix {
    REGISTER,
    SWAPS,
    APPENDS,
    EVERYTHING
  }

  private record Draft(
      ClientAction action, String argument, String expected, long called, long at, long ended) {}

  private final Random random;
  private final List<ClientAction> actions;
  private final int values;
  private final int unansweredPercent;
  private int written;

  RandomHistory(long seed, Mix mix, int values, int unansweredPercent) {
    this.random = new Random(seed);
    this.actions =
        switch (mix) {
          case REGISTER -> List.of(ClientAction.READ, ClientAction.WRITE);
          case SWAPS ->
              List.of(
                  ClientAction.READ,
                  ClientAction.WRITE,
                  ClientAction.COMPARE_AND_SET,
                  ClientAction.DELETE);
          case EVERYTHING -> List.of(ClientAction.values());
          case APPENDS -> List.of(ClientAction.READ, ClientAction.WRITE, ClientAction.APPEND);
        };
    this.values = values;
    this.unansweredPercent = unansweredPercent;
  }

  /** Operations of a correct store. */
  List<ClientOperation> correct(int count, int clients) {
    return correct(count, at -> 10L * at / clients);
  }

  /** The same with pauses, in which no answered operation is open. */
  List<ClientOperation> sparse(int count) {
    return correct(count, at -> 22L * at);
  }

  private List<ClientOperation> correct(int count, IntToLongFunction earliestCall) {
    List<Draft> drafts = new ArrayList<>();
    for (int at = 0; at < count; at++) {
      ClientAction action = actions.get(random.nextInt(actions.size()));
      long called = earliestCall.applyAsLong(at) + random.nextInt(10);
      long ended = called + random.nextInt(20);
      long effect = called + random.nextLong(ended - called + 1);
      drafts.add(new Draft(action, value(), value(), called, effect, ended));
    }
    drafts.sort(Comparator.comparingLong(Draft::at));
    List<ClientOperation> operations = new ArrayList<>();
    String value = null;
    for (Draft draft : drafts) {
      boolean unanswered = random.nextInt(100) < unansweredPercent;
      boolean happens = !unanswered || random.nextBoolean();
      boolean fits =
          draft.action() != ClientAction.COMPARE_AND_SET || Objects.equals(value, draft.expected());
      operations.add(operation("c" + operations.size(), draft, value, fits, unanswered));
      if (happens && fits) {
        value = after(draft, value);
      }
    }
    return operations;
  }

  /** The same with another result of one read, which may or may not be wrong. */
  List<ClientOperation> withOtherRead(List<ClientOperation> history) {
    List<ClientOperation> changed = new ArrayList<>(history);
    for (int tries = 0; tries < 10; tries++) {
      int at = random.nextInt(changed.size());
      ClientOperation read = changed.get(at);
      if (read.action() == ClientAction.READ && read.ending() == OperationEnding.OK) {
        ClientOperation other = changed.get(random.nextInt(changed.size()));
        String result = random.nextInt(4) == 0 ? other.result() : other.argument();
        changed.set(
            at,
            Operations.read(
                read.client(),
                result,
                read.calledMicros(),
                Objects.requireNonNull(read.endedMicros())));
        break;
      }
    }
    return changed;
  }

  private String value() {
    return values == 0 ? "v" + ++written : "v" + random.nextInt(values);
  }

  private static @Nullable String after(Draft draft, @Nullable String value) {
    return switch (draft.action()) {
      case READ -> value;
      case WRITE, COMPARE_AND_SET -> draft.argument();
      case DELETE -> null;
      case APPEND -> Objects.toString(value, "") + draft.argument();
    };
  }

  private static ClientOperation operation(
      String client, Draft draft, @Nullable String value, boolean fits, boolean unanswered) {
    boolean swap = draft.action() == ClientAction.COMPARE_AND_SET;
    boolean plain = draft.action() == ClientAction.READ || draft.action() == ClientAction.DELETE;
    return Operations.of(
        client,
        draft.action(),
        plain ? null : draft.argument(),
        swap ? draft.expected() : null,
        draft.action() == ClientAction.READ && !unanswered ? value : null,
        unanswered ? OperationEnding.NOT_KNOWN : fits ? OperationEnding.OK : OperationEnding.FAILED,
        draft.called(),
        unanswered ? null : (Long) draft.ended());
  }
}
