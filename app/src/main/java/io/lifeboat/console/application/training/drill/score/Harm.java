package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One harm in the trainee's play, and in the two reference plays.
 *
 * @param group the requests that were not served; null for all of them, and for other kinds
 * @param nothing null without reference plays
 * @param good null without reference plays
 * @param isOwn whether neither reference play had it, so that it costs points
 */
public record Harm(
    Kind kind,
    @Nullable RequestGroup group,
    long trainee,
    @Nullable Long nothing,
    @Nullable Long good,
    boolean isOwn) {
  private static final KeysByName<Kind> TITLES =
      KeysByName.of(Kind.class, HarmMsg.class, "title-*");

  /** The kinds, the gravest first. */
  public enum Kind {
    WRITES_UNDONE,
    WRONG_VALUES,
    STALE_WRITES,
    /** It is counted in seconds. */
    WITHOUT_WORKER,
    NOT_SERVED,
    WITHHELD,
    /** It is counted in seconds. */
    WITHOUT_RESERVE,
    LATE
  }

  /** The amount in one of the plays. */
  public record Amount(Text play, long value, Text text, boolean isTrainee) {}

  public Text title() {
    return group == null
        ? TITLES.text(kind)
        : Text.of(HarmMsg.GROUP_NOT_SERVED, group.label().capitalised());
  }

  /** For doing nothing, for the trainee and for the good play, as far as they were played. */
  public List<Amount> amounts() {
    Amount own = amount(HarmMsg.YOU, trainee);
    return nothing == null || good == null
        ? List.of(own)
        : List.of(amount(HarmMsg.NOTHING, nothing), own, amount(HarmMsg.GOOD, good));
  }

  private Amount amount(HarmMsg play, long value) {
    boolean isTime = kind == Kind.WITHOUT_RESERVE || kind == Kind.WITHOUT_WORKER;
    Text text = Text.of(isTime ? HarmMsg.SECONDS : HarmMsg.COUNT, value);
    return new Amount(Text.of(play), value, text, play == HarmMsg.YOU);
  }

  public long largest() {
    return amounts().stream().mapToLong(Amount::value).max().orElseThrow();
  }

  /** Compares the three plays, as a part of a sentence. */
  Text describe() {
    List<Amount> all = amounts();
    return Text.of(HarmMsg.OWN, title(), all.get(1).text(), all.get(0).text(), all.get(2).text());
  }
}
