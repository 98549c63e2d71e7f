package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A failure that really happened.
 *
 * @param system who ran which software
 * @param date of the outage, or of its report
 * @param diagnosed from the start until the cause was known; null if the source does not say
 * @param restored from the start until recovery; null if the source does not say
 */
public record Incident(
    Drill drill,
    Scenario scenario,
    Demo demo,
    BilingualText system,
    LocalDate date,
    Source source,
    BilingualText saw,
    BilingualText cause,
    BilingualText did,
    BilingualText differs,
    @Nullable Duration diagnosed,
    @Nullable Duration restored) {

  public record Source(String title, String url) {}

  /** A paragraph of the card. */
  public record Section(IncidentMsg heading, BilingualText words) {}

  public String id() {
    return drill.id();
  }

  public Text origin() {
    return Text.of(IncidentMsg.ORIGIN, system, date.toString());
  }

  /** What happened, without the lesson, which a debrief has anyway. */
  public List<Section> story() {
    return sections().stream().filter(each -> each.heading() != IncidentMsg.LESSON).toList();
  }

  public List<Section> sections() {
    return List.of(
        new Section(IncidentMsg.SAW, saw),
        new Section(IncidentMsg.CAUSE, cause),
        new Section(IncidentMsg.DID, did),
        new Section(IncidentMsg.LESSON, drill.rule().words()),
        new Section(IncidentMsg.DIFFERS, differs));
  }
}
