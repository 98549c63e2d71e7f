package io.lifeboat.console.ui.stage;

import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoPresenter;
import io.lifeboat.console.application.training.demo.DemoRun;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;

/** The small line below a demonstration's caption. */
final class DemoCaptions {
  private DemoCaptions() {}

  /** The place in the demonstration, and whether the picture is a replay. */
  static String statusLine(Talk talk, ClockState clock, I18n i18n) {
    if (talk.phase() != Talk.Phase.SCRIPT) {
      return "";
    }
    Demo demo = talk.demo();
    DemoRun run = talk.run();
    DemoPresenter pictures = talk.presenter();
    String place =
        i18n.text(
            PresentMsg.DEMO_PLACE,
            demo.title().in(i18n.language()),
            run.number(),
            demo.parts().size());
    return place
        + (talk.hasJustChangedCluster() ? i18n.text(PresentMsg.DEMO_NEW_CLUSTER) : "")
        + describePause(clock, i18n)
        + describePlayback(run, pictures, i18n)
        + (run.isPaused() && demo.isAuto() ? i18n.text(PresentMsg.DEMO_PAUSED) : "")
        + (run.number() == 1 && demo.mode() != Demo.Mode.SHOW_ME
            ? i18n.text(demo.isAuto() ? PresentMsg.DEMO_KEYS_AUTO : PresentMsg.DEMO_KEYS)
            : "");
  }

  private static String describePause(ClockState clock, I18n i18n) {
    Phrase step = clock.step();
    if (step != null) {
      return i18n.text(ClockMsg.IN_TALK, ClockState.describeStep(step));
    }
    return clock.isPaused() ? i18n.text(ClockMsg.IN_TALK_PLAIN) : "";
  }

  private static String describePlayback(DemoRun run, DemoPresenter pictures, I18n i18n) {
    if (pictures.slowdownFactor() > 0) {
      return i18n.text(PresentMsg.DEMO_SLOWED, pictures.slowdownFactor());
    }
    if (run.isShowingEarlierPart()) {
      return i18n.text(PresentMsg.DEMO_REPLAY);
    }
    Text problem = run.problem();
    if (problem != null) {
      return i18n.text(problem);
    }
    if (run.hasTimedOut()) {
      return i18n.text(PresentMsg.DEMO_MISSED);
    }
    if (run.isNextRequested()) {
      return i18n.text(PresentMsg.DEMO_NEXT_FOLLOWS);
    }
    return run.isWaiting() ? i18n.text(PresentMsg.DEMO_WAITING) : "";
  }
}
