package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.text.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * The three outcomes of a command (Jepsen's ok, fail and info). A command without an answer in time
 * ends with {@link Info}: it may or may not have taken effect, and may still have one.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "outcome")
public sealed interface Outcome {

  /** May be empty. */
  Phrase explanation();

  /** The explanation in English. */
  default String detail() {
    return explanation().toString();
  }

  /**
   * Whether the command failed after it had changed something. That is an {@link Info}, because a
   * {@link Fail} promises no effect. Its detail names the changes.
   */
  static boolean isPartlyDone(@Nullable Outcome outcome) {
    return outcome instanceof Info info && info.explanation().is(Explanation.PARTLY_DONE);
  }

  @JsonTypeName("ok")
  record Ok(Phrase explanation) implements Outcome {
    public static final Ok PLAIN = new Ok(Phrase.EMPTY);
  }

  /** The command had no effect and will have none. */
  @JsonTypeName("fail")
  record Fail(FailReason reason, Phrase explanation) implements Outcome {}

  /** The effect is not known, or the command is only {@linkplain #isPartlyDone partly done}. */
  @JsonTypeName("info")
  record Info(Phrase explanation) implements Outcome {}
}
