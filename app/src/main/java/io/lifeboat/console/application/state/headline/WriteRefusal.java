package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;

/** Why writes are refused although a leader is ready. It is known without any load. */
public enum WriteRefusal {
  NO_CREDENTIALS,
  CORRUPT,
  NO_SPACE,
  CLIENTS_CUT,
  OPERATOR,
  POLICY,
  /** Reads wait too. */
  LOADING,
  /** Unlike the others, it lets deletes and the writes that fit pass. */
  STORE_FULL;

  private static final KeysByName<WriteRefusal> REASONS =
      KeysByName.of(WriteRefusal.class, HeadlineMsg.class, "refused-*");

  /** The reason as a part of a sentence. */
  public Text reason() {
    return REASONS.text(this);
  }

  /** The word for the status band. Without credentials, reads are refused too. */
  public Text label() {
    return Text.of(
        switch (this) {
          case NO_CREDENTIALS -> HeadlineMsg.STATE_REFUSED;
          case LOADING -> HeadlineMsg.STATE_LOADING;
          case STORE_FULL -> HeadlineMsg.STATE_STORE_FULL;
          default -> HeadlineMsg.STATE_NO_WRITES;
        });
  }

  /** Clients that have credentials can still write. */
  Text sentence(boolean hidesCause) {
    if (hidesCause && (this == NO_SPACE || this == CORRUPT)) {
      return Text.of(HeadlineMsg.STORE_REFUSES_WRITES);
    }
    return switch (this) {
      case NO_CREDENTIALS -> Text.of(HeadlineMsg.NO_CREDENTIALS);
      case LOADING -> Text.of(HeadlineMsg.REQUESTS_WAIT, reason());
      case STORE_FULL -> Text.of(HeadlineMsg.ONLY_WRITES_THAT_FIT, reason());
      default -> Text.of(HeadlineMsg.NO_WRITES, reason());
    };
  }

  public static Optional<WriteRefusal> of(ConsoleState state) {
    NodeId leader = state.service().leader();
    if (leader == null || !state.service().leaderReady()) {
      return Optional.empty();
    }
    ExternalState store = state.run().deployment().external();
    if (store.has(StoreAlarmKind.NO_CREDENTIALS)) {
      return Optional.of(NO_CREDENTIALS);
    }
    if (store.has(StoreAlarmKind.CORRUPT)) {
      return Optional.of(CORRUPT);
    }
    if (store.isOutOfSpace()) {
      return Optional.of(NO_SPACE);
    }
    if (ServiceHeadline.isCutFromClients(leader, state) && state.client().writesPerSecond() == 0) {
      return Optional.of(CLIENTS_CUT);
    }
    return ofGateway(state.degradation())
        .or(() -> state.quota().isFull() ? Optional.of(STORE_FULL) : Optional.empty());
  }

  private static Optional<WriteRefusal> ofGateway(DegradationState degradation) {
    List<ClassTreatment> writes =
        degradation.treatments().stream().filter(each -> each.kind() == RequestKind.WRITE).toList();
    if (writes.stream().anyMatch(each -> each.cause() == TreatmentCause.LOADING)) {
      return Optional.of(LOADING);
    }
    boolean isReadOnly =
        degradation.isOn(DegradeSwitch.READ_ONLY); // its writes may be queued first
    if (writes.isEmpty() || !(isReadOnly || writes.stream().allMatch(WriteRefusal::isRefused))) {
      return Optional.empty();
    }
    boolean isForced =
        degradation
            .switchOf(DegradeSwitch.READ_ONLY)
            .filter(it -> it.position() == SwitchPosition.FORCED_ON)
            .isPresent();
    if (isForced
        || writes.stream()
            .filter(WriteRefusal::isRefused)
            .anyMatch(each ->
                each.cause() == TreatmentCause.SWITCH || each.cause() == TreatmentCause.LEVEL)) {
      return Optional.of(OPERATOR);
    }
    // For a moment after an election, the table is still the one for a cluster without a leader.
    Health health = degradation.health().latest();
    return health == null || (health.hasQuorum() && health.leaderKnown())
        ? Optional.of(POLICY)
        : Optional.empty();
  }

  private static boolean isRefused(ClassTreatment writes) {
    return writes.treatment() == Treatment.READ_ONLY || writes.treatment() == Treatment.SHED;
  }
}
