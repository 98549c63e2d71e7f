package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether a command is possible now. A button for an impossible command is disabled and shows the
 * reason.
 *
 * @param refusal the reason, or null when the command is possible
 */
public record Availability(@Nullable Refusal refusal) {
  public static final Availability ALLOWED = new Availability(null);

  /** Why a command is refused: a code for scripts and a sentence for users. */
  public record Refusal(FailReason reason, Text text) {}

  static Availability refused(FailReason reason, MessageKey key, Object... arguments) {
    return new Availability(new Refusal(reason, Text.of(key, arguments)));
  }

  /** The cluster's own refusal, as a sentence. */
  static Availability of(Optional<Outcome.Fail> refusal) {
    return refusal
        .map(fail ->
            refused(
                fail.reason(),
                new Capitalised(FactsMsg.CANNOT_BECAUSE),
                Phrases.toText(fail.explanation())))
        .orElse(ALLOWED);
  }

  public boolean isAllowed() {
    return refusal == null;
  }

  /** This refusal, or the result of the next check. */
  Availability andThen(Supplier<Availability> next) {
    return isAllowed() ? next.get() : this;
  }

  /** The reason as a sentence, or null when the command is possible. */
  public @Nullable Text reason() {
    return refusal == null ? null : refusal.text();
  }
}
