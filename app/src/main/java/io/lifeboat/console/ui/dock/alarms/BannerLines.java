package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How the headline and an alarm share the band.
 *
 * @param small the second line; null if the first says everything
 * @param isNews whether the large line is about something other than the alarm
 */
record BannerLines(Text large, @Nullable Text small, boolean isNews) {

  /** The best arrangement whose large line fits. It starts with what clients get, if possible. */
  static BannerLines of(Headline headline, AlarmBannerModel model, Predicate<Text> fits) {
    Text alarm = model.title();
    Text problem = Text.of(HeadlineMsg.PROBLEM, alarm);
    Text clients = headline.clients();
    Text gist = headline.gistAbove(model.line()).orElse(null);
    if (clients != null && gist != null && gist.equals(headline.reason())) {
      Text both = Wording.joinSentences(clients, gist);
      return fits.test(both)
          ? new BannerLines(both, alarm, false)
          : new BannerLines(clients, Wording.joinSentences(gist, problem), false);
    }
    List<BannerLines> choices = new ArrayList<>();
    if (clients != null && gist != null) {
      choices.add(new BannerLines(Wording.joinSentences(clients, gist), alarm, true));
    }
    if (clients != null && model.line().key().kind().isAboutClients()) {
      choices.add(new BannerLines(headline.sentence(), alarm, false));
      choices.add(
          new BannerLines(clients, Wording.joinSentences(problem, headline.situation()), false));
    } else if (clients != null) {
      Text rest = headline.situation().equals(problem) ? null : headline.situation();
      choices.add(new BannerLines(Wording.joinSentences(clients, problem), rest, false));
    } else if (gist != null) {
      choices.add(new BannerLines(gist, alarm, true));
    }
    return choices.stream()
        .filter(each -> fits.test(each.large))
        .findFirst()
        .orElseGet(() -> new BannerLines(alarm, headline.sentence(), false));
  }

  /** The user watches the replay, so its sentence comes first. */
  static BannerLines ofReplay(Headline headline, AlarmBannerModel model, Predicate<Text> fits) {
    return new BannerLines(
        fits.test(headline.sentence()) ? headline.sentence() : headline.situation(),
        Text.of(AlarmBoardMsg.BANNER_DURING_REPLAY, model.title()),
        false);
  }

  /** The headline is of another moment than the alarm, so they are kept apart. */
  static BannerLines ofPast(Headline headline, AlarmBannerModel model) {
    return new BannerLines(
        Text.of(AlarmBoardMsg.BANNER_LIVE, model.title()),
        Text.of(AlarmBoardMsg.BANNER_PAST, headline.sentence()),
        false);
  }
}
