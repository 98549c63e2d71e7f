package io.lifeboat.console.application.training.speaker;

import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import java.util.List;

/**
 * What the clicker's forward button will do.
 *
 * @param detail empty if the headline says it all
 */
public record NextClick(String headline, String detail) {
  /** What lies over the stage. A click first takes it away. */
  public enum Cover {
    NONE,
    BLACK,
    CHOOSER
  }

  static NextClick of(Talk talk, Cover cover, Messages messages) {
    if (cover != Cover.NONE) {
      return new NextClick(
          messages.get(cover == Cover.BLACK ? SpeakerMsg.NEXT_UNCOVER : SpeakerMsg.NEXT_RESUME),
          "");
    }
    int number = talk.number();
    return switch (talk.phase()) {
      case TITLE, SCRIPT -> ofScript(talk, messages);
      case PREPARING ->
          new NextClick(
              number == 0
                  ? messages.get(SpeakerMsg.NEXT_PREPARING_TITLE)
                  : messages.get(SpeakerMsg.NEXT_PREPARING, number),
              messages.get(SpeakerMsg.NEXT_PREPARING_LINE));
      case IMPROVISING -> ofReturn(talk, messages);
      case CLOSING ->
          new NextClick(
              messages.get(SpeakerMsg.NEXT_OVER), messages.get(SpeakerMsg.NEXT_OVER_LINE));
    };
  }

  private static NextClick ofReturn(Talk talk, Messages messages) {
    String headline = messages.get(SpeakerMsg.NEXT_RETURN);
    if (talk.returnNeedsNewCluster()) {
      return new NextClick(headline, messages.get(SpeakerMsg.NEXT_NEW_CLUSTER_LINE, talk.number()));
    }
    List<Text> given =
        talk.improvised().stream().map(each -> CommandText.of(each).request()).distinct().toList();
    return new NextClick(
        headline,
        given.isEmpty()
            ? messages.get(SpeakerMsg.NEXT_RETURN_LINE, talk.number())
            : messages.get(SpeakerMsg.NEXT_RESTORE_LINE, given, talk.number()));
  }

  private static NextClick ofScript(Talk talk, Messages messages) {
    String requested = talk.run().isNextRequested() ? messages.get(SpeakerMsg.NEXT_REQUESTED) : "";
    if (talk.number() >= talk.demo().parts().size()) {
      return new NextClick(messages.get(SpeakerMsg.NEXT_CLOSING), requested);
    }
    Demo.Part next = talk.demo().part(talk.number() + 1);
    return new NextClick(
        caption(next, messages),
        requested.isEmpty()
            ? effect(next, talk.run().isShowingEarlierPart(), messages)
            : requested);
  }

  private static String effect(Demo.Part part, boolean hasRun, Messages messages) {
    if (!part.acts()) {
      return part.again() == null ? "" : messages.get(SpeakerMsg.NEXT_REPLAY);
    }
    return hasRun
        ? messages.get(SpeakerMsg.NEXT_HAS_RUN)
        : messages.get(SpeakerMsg.NEXT_STEPS, part.actions());
  }

  /** The part's steps decide which nodes it will name, so their names are not known yet. */
  private static String caption(Demo.Part part, Messages messages) {
    return part.say()
        .in(messages.language())
        .replace(Demo.LEADER, messages.get(SpeakerMsg.NAME_LEADER))
        .replace(Demo.TERM, messages.get(SpeakerMsg.NAME_NUMBER))
        .replace(Demo.LOST, messages.get(SpeakerMsg.NAME_LOST))
        .replace(Demo.DAMAGED, messages.get(SpeakerMsg.NAME_DAMAGED));
  }
}
