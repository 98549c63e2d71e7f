package io.lifeboat.console.application.training.drill.debrief;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Harm;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a recorded drill.
 *
 * @param harms those that the debrief shows
 * @param startedAt when the drill started, or null when that is not known
 * @param durationMicros how long it ran, without holds
 * @param hints how many hints were opened
 * @param missing how many facts are known to be missing
 * @param thinned whether facts were left out for lack of space
 */
public record DrillResult(
    BilingualText title,
    DrillScore score,
    List<Harm> harms,
    @Nullable Instant startedAt,
    long durationMicros,
    int hints,
    long missing,
    boolean thinned) {
  private static final double MICROS_PER_SECOND = 1e6;

  /** Whether facts are missing, so that the score may be wrong. */
  public boolean hasGaps() {
    return missing > 0 || thinned;
  }

  /** Whether the drill has ended and was recorded without gaps. */
  public boolean isComplete() {
    return score.end() != null && !hasGaps();
  }

  /** The start in local time, to the minute; empty when it is not known. */
  public String date() {
    return startedAt == null ? "" : formatDate(startedAt);
  }

  /** In local time, to the minute. */
  public static String formatDate(Instant time) {
    return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT)
        .format(time.atZone(ZoneId.systemDefault()));
  }

  /** The fields for JSON. Times are in seconds, or null for events that did not happen. */
  public Map<String, @Nullable Object> toFields(Messages messages) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("drill", score.drill());
    fields.put("title", title.in(messages.language()));
    fields.put("trainees", score.attendance().trainees());
    fields.put("team", score.attendance().isTeam());
    fields.put(
        "startedAt",
        startedAt == null ? null : startedAt.truncatedTo(ChronoUnit.SECONDS).toString());
    fields.put("seed", String.valueOf(score.seed()));
    fields.put("points", score.points());
    fields.put("of", score.of());
    fields.put("percent", score.percent());
    fields.put("passPercent", score.passPercent());
    fields.put("passed", score.passed());
    fields.put("verdict", messages.format(DrillFormatter.verdict(score)));
    fields.put(
        "checklist",
        score.checklist().items().stream().map(item -> Item.of(item, messages)).toList());
    fields.put("harms", harms.stream().map(harm -> Amounts.of(harm, messages)).toList());
    fields.put("end", score.end() == null ? null : score.end().name().toLowerCase(Locale.ROOT));
    fields.put("seconds", seconds(durationMicros));
    fields.put("hints", hints);
    fields.put("acknowledgeSeconds", seconds(score.times().acknowledgeMicros()));
    fields.put("diagnoseSeconds", seconds(score.times().diagnoseMicros()));
    fields.put("restoreSeconds", seconds(score.times().restoreMicros()));
    fields.put("unservedSeconds", seconds(score.times().unservedMicros()));
    fields.put("factsMissing", missing);
    fields.put("gaps", hasGaps());
    fields.put("lines", score.lines().stream().map(line -> Line.of(line, messages)).toList());
    return fields;
  }

  /** One item of the checklist in JSON. */
  record Item(String kind, String state, String title, String detail) {
    static Item of(Checklist.Item item, Messages messages) {
      return new Item(
          EnumNames.kebabCase(item.kind()),
          EnumNames.kebabCase(item.state()),
          messages.format(item.title()),
          messages.format(item.detail()));
    }
  }

  /** One harm in JSON. */
  record Amounts(
      String kind,
      @Nullable String requests,
      String title,
      @Nullable Long nothing,
      long trainee,
      @Nullable Long good,
      boolean own) {
    static Amounts of(Harm harm, Messages messages) {
      RequestGroup group = harm.group();
      return new Amounts(
          EnumNames.kebabCase(harm.kind()),
          group == null ? null : EnumNames.kebabCase(group),
          messages.format(harm.title()),
          harm.nothing(),
          harm.trainee(),
          harm.good(),
          harm.isOwn());
    }
  }

  /** One line of the score in JSON, with its reason. */
  record Line(String kind, String subject, int points, int of, String why) {
    static Line of(DrillScore.Line line, Messages messages) {
      return new Line(
          EnumNames.kebabCase(line.kind()),
          line.subject(),
          line.points(),
          line.of(),
          messages.format(line.why()));
    }
  }

  private static @Nullable Double seconds(@Nullable Long micros) {
    return micros == null ? null : (Double) (micros / MICROS_PER_SECOND);
  }
}
