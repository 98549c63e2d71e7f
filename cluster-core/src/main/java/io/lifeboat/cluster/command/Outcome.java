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

  /** Details in English; may be empty. */
  String detail();

  /** The same as a code with arguments. */
  Phrase explanation();

  /**
   * Whether the command failed after it had changed something. That is an {@link Info}, because a
   * {@link Fail} promises no effect. Its detail names the changes.
   */
  static boolean isPartlyDone(@Nullable Outcome outcome) {
    return outcome instanceof Info info && info.explanation().is(Explanation.PARTLY_DONE);
  }

  @JsonTypeName("ok")
  record Ok(String detail, Phrase explanation) implements Outcome {
    public static final Ok PLAIN = new Ok(Phrase.EMPTY);

    public Ok {
      explanation = LegacySentences.orParse(explanation, detail);
    }

    public Ok(Phrase explanation) {
      this(explanation.toString(), explanation);
    }

    public Ok(String detail) {
      this(detail, LegacySentences.orParse(null, detail));
    }
  }

  /** The command had no effect and will have none. */
  @JsonTypeName("fail")
  record Fail(FailReason reason, String detail, Phrase explanation) implements Outcome {

    public Fail {
      explanation = LegacySentences.orParse(explanation, detail);
    }

    public Fail(FailReason reason, Phrase explanation) {
      this(reason, explanation.toString(), explanation);
    }

    public Fail(FailReason reason, String detail) {
      this(reason, detail, LegacySentences.orParse(null, detail));
    }
  }

  /** The effect is not known, or the command is only {@linkplain #isPartlyDone partly done}. */
  @JsonTypeName("info")
  record Info(String detail, Phrase explanation) implements Outcome {

    public Info {
      explanation = LegacySentences.orParse(explanation, detail);
    }

    public Info(Phrase explanation) {
      this(explanation.toString(), explanation);
    }

    public Info(String detail) {
      this(detail, LegacySentences.orParse(null, detail));
    }
  }
}
