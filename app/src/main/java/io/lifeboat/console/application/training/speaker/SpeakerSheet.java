package io.lifeboat.console.application.training.speaker;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoRun;
import io.lifeboat.console.application.training.demo.Talk;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;

/**
 * What the speaker sees at one moment of a talk. A text that does not apply is empty.
 *
 * @param place "part 8 of 17"
 * @param remaining how long a timed part still takes
 * @param problem why a step has failed or cannot go on
 * @param sections the title card, the chapters and the closing card
 * @param canImprovise whether faults can be injected now
 */
public record SpeakerSheet(
    String title,
    String place,
    String clock,
    String remaining,
    NextClick next,
    String notes,
    String problem,
    List<Section> sections,
    boolean canImprovise) {

  /** The start of the section that stands for the closing card. */
  public static final int SUMMARY = Integer.MAX_VALUE;

  public SpeakerSheet {
    sections = List.copyOf(sections);
  }

  /**
   * A place to jump to.
   *
   * @param start its first part; 0 for the title card, or {@link #SUMMARY}
   */
  public record Section(String name, int start, boolean isCurrent, boolean isReachable) {
    public void jumpIn(Talk talk) {
      if (start == SUMMARY) {
        talk.conclude();
      } else {
        talk.jumpTo(start);
      }
    }
  }

  public static SpeakerSheet of(Talk talk, NextClick.Cover cover, Messages messages) {
    Demo demo = talk.demo();
    boolean isInPart = talk.number() > 0 && talk.phase() != Talk.Phase.CLOSING;
    BilingualText notes = isInPart ? demo.part(talk.number()).notes() : null;
    long seconds = talk.elapsed().toSeconds();
    return new SpeakerSheet(
        demo.title().in(messages.language()),
        isInPart ? messages.get(SpeakerMsg.PLACE, talk.number(), demo.parts().size()) : "",
        String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60),
        talk.remaining()
            .map(left -> messages.get(SpeakerMsg.REMAINING, Math.ceilDiv(left.toMillis(), 1_000)))
            .orElse(""),
        NextClick.of(talk, cover, messages),
        notes == null ? "" : notes.in(messages.language()),
        talk.phase() == Talk.Phase.SCRIPT || talk.phase() == Talk.Phase.PREPARING
            ? problem(talk.run(), messages)
            : "",
        sections(talk, messages),
        isOnCluster(talk));
  }

  private static boolean isOnCluster(Talk talk) {
    return talk.phase() == Talk.Phase.SCRIPT || talk.phase() == Talk.Phase.IMPROVISING;
  }

  private static String problem(DemoRun run, Messages messages) {
    Text problem = run.problem();
    if (problem != null) {
      // The text is made to continue the line below the caption.
      return messages.format(problem).replaceFirst("^ · ", "");
    }
    return run.hasTimedOut() ? messages.get(SpeakerMsg.TIMED_OUT) : "";
  }

  private static List<Section> sections(Talk talk, Messages messages) {
    boolean isClosing = talk.phase() == Talk.Phase.CLOSING;
    NavigableMap<Integer, Demo.Chapter> chapters = talk.demo().chapters();
    Integer current = isClosing ? null : chapters.floorKey(talk.number());
    List<Section> all = new ArrayList<>();
    all.add(new Section(messages.get(SpeakerMsg.TITLE), 0, talk.number() == 0, talk.number() > 0));
    chapters.forEach((start, chapter) ->
        all.add(
            new Section(
                chapter.title().in(messages.language()), start, start.equals(current), true)));
    all.add(new Section(messages.get(SpeakerMsg.SUMMARY), SUMMARY, isClosing, isOnCluster(talk)));
    return all;
  }
}
