package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.SteadyButton;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Shows the most urgent alarm that is active and unacknowledged. It always uses the latest state,
 * because a frozen display or a replay must not hide an alarm. It then marks the alarm as live.
 */
public final class AlarmBanner extends HBox {
  /** For this long after the alarm changes, a click may have been meant for the previous one. */
  private static final long GRACE_NANOS = 500_000_000L;

  /** The relative size of a long title, as in the style sheet, with room for its rounding. */
  private static final double LONG_SCALE = 0.84;

  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.)(?= )|(?<=。)");

  private final Display display;
  private final AlarmOperator operator;
  private final I18n i18n;
  private final AlarmMark mark = new AlarmMark();
  private final Label priority = Labels.plain("alarm-priority");
  private final Label title = Labels.plain("alarm-title");
  private final Label since = Labels.plain("alarm-since");
  private final Label flood = Labels.plain("alarm-flood");
  private final Label news = Labels.plain("alarm-news");
  private final StringProperty allNews = new SimpleStringProperty("");
  private final VBox words = Boxes.column("alarm-words");
  private final Button more;
  private final Tooltip when = new Tooltip();
  private final Tooltip whole = Tooltips.wrapping(520);
  private final AlarmBlink blink = new AlarmBlink(this);
  private @Nullable AlarmBannerModel last;
  private @Nullable Headline lastHeadline;
  private long replacedAtNanos;

  public AlarmBanner(Display display, AlarmOperator operator, I18n i18n) {
    this.display = display;
    this.operator = operator;
    this.i18n = i18n;
    setId("alarm-banner");
    getStyleClass().add("alarm-banner");
    setAccessibleRole(AccessibleRole.TEXT);
    priority.setId("banner-priority");
    title.setId("banner-title");
    title.setMinWidth(0);
    since.setId("banner-since");
    since.setTooltip(when);
    flood.setId("banner-flood");
    more = Buttons.of("banner-more", operator::openList, "flat", "small");
    priority.setMinWidth(USE_PREF_SIZE);
    since.setMinWidth(USE_PREF_SIZE);
    flood.setMinWidth(USE_PREF_SIZE);
    news.setId("banner-news");
    news.setMinWidth(0);
    news.setPrefWidth(0);
    Boxes.stretched(news);
    news.textProperty()
        .bind(
            Bindings.createStringBinding(
                this::fittingNews, allNews, news.widthProperty(), news.fontProperty()));
    Tooltip.install(words, whole);
    more.setMinWidth(USE_PREF_SIZE);
    words.getChildren().addAll(title, new HBox(8, priority, since, flood, news));
    words.setMinWidth(0);
    HBox.setHgrow(words, Priority.ALWAYS);
    // The button for more alarms takes its room only in the next layout.
    words
        .widthProperty()
        .subscribe((_, _) -> Optional.ofNullable(lastHeadline).ifPresent(this::showWith));
    getChildren().addAll(mark, words, more);
    setShown(false);
    i18n.languageProperty().addListener((o, was, is) -> render());
  }

  /** The action that answers the displayed alarm. */
  public SteadyButton.Offer acknowledgement() {
    String name = i18n.text(AlarmBoardMsg.ACKNOWLEDGE_KEY);
    return new SteadyButton.Offer(
        "banner-acknowledge",
        AlarmBoardMsg.ACKNOWLEDGE_KEY,
        name,
        last == null ? "" : i18n.text(last.line().title()),
        isSettled(),
        this::acknowledge);
  }

  /**
   * Shows the headline with the alarm: one in large type, and the other below it.
   *
   * @return whether the band's large sentence is that of the headline
   */
  public boolean showWith(Headline headline) {
    lastHeadline = headline;
    AlarmBannerModel model = last;
    if (model == null || !model.isShown()) {
      return true;
    }
    boolean isLive = display.isLive();
    setTitleLong(false);
    Predicate<Text> fits = text -> fitsAsTitle(text, LONG_SCALE);
    BannerLines lines =
        isLive
            ? BannerLines.of(headline, model, fits)
            : display.frozenProperty().get()
                ? BannerLines.ofPast(headline, model)
                : BannerLines.ofReplay(headline, model, fits);
    setTitleLong(!fitsAsTitle(lines.large(), 1));
    String large = i18n.text(lines.large());
    title.setText(fittingTitle(large));
    Text small = lines.small();
    allNews.set(small == null ? "" : i18n.text(small));
    whole.setText(large + "\n" + allNews.get());
    setAccessibleHelp(whole.getText());
    // Good news, such as an election, does not take the colour of the alarm below it.
    boolean isRed = model.line().priority() == AlarmPriority.CRITICAL && !lines.isNews();
    Labels.setTroubled(this, isRed);
    return isLive && headline.gistAbove(model.line()).isPresent();
  }

  /** Leaves out the last sentences of a title that is too long even in smaller type. */
  private String fittingTitle(String large) {
    String start = Fonts.fittingStart(large, SENTENCE_END, title.getFont(), words.getWidth());
    return start.isEmpty() ? large : start;
  }

  /** As many whole sentences as the second line has room for. The tooltip has all of them. */
  private String fittingNews() {
    return Fonts.fittingStart(allNews.get(), SENTENCE_END, news.getFont(), news.getWidth());
  }

  /** A title that does not fit is set in smaller type, but is measured in the usual size. */
  private void setTitleLong(boolean isLong) {
    if (title.getPseudoClassStates().contains(LONG) != isLong) {
      title.pseudoClassStateChanged(LONG, isLong);
      title.applyCss();
    }
  }

  private boolean fitsAsTitle(Text sentence, double scale) {
    double room = words.getWidth();
    return room <= 0 || Fonts.width(i18n.text(sentence), title.getFont()) * scale < room;
  }

  /** Draws the alarms of this state. */
  public void show(ConsoleState latest, long nowNanos) {
    AlarmBannerModel model =
        AlarmBannerModel.of(latest.visibleAlarms(), latest.nowMicros()).orElse(null);
    AlarmBannerModel before = last;
    last = model;
    if (model == null || !model.isShown()) {
      setShown(false);
    } else if (!model.equals(before)) {
      if (before != null && !before.line().key().equals(model.line().key())) {
        replacedAtNanos = nowNanos;
      }
      render();
    }
    blink.show(nowNanos, isVisible() && !display.reduceMotionProperty().get());
  }

  private void render() {
    AlarmBannerModel model = last;
    if (model == null || !model.isShown()) {
      return;
    }
    AlarmLine line = model.line();
    mark.show(line.priority(), line.state(), i18n);
    priority.setText(i18n.text(AlarmFormatter.name(line.priority())));

    since.setText(i18n.text(model.since()));
    when.setText(i18n.text(AlarmBoardMsg.RAISED_AT, Clock.formatAbsolute(line.raisedMicros())));
    Labels.showOrHide(more, i18n, model.more());
    Labels.showOrHide(flood, i18n, model.flood());

    setAccessibleText(
        priority.getText() + ": " + i18n.text(model.title()) + ", " + since.getText());
    setShown(true);
  }

  private void setShown(boolean shown) {
    if (!shown && isFocusWithin() && getParent() != null) {
      // Otherwise the focus would move to the next button, and the next Space or Enter would
      // trigger it.
      getParent().requestFocus();
    }
    setVisible(shown);
  }

  /** Acknowledges the displayed alarm, unless it has only just replaced another. */
  public void acknowledge() {
    AlarmBannerModel model = last;
    if (model != null && isSettled()) {
      operator.submit(new AlarmAction.Acknowledge(model.line().key()));
    }
  }

  /** The alarm that is acknowledged next, even if it has cleared; null for none. */
  public @Nullable AlarmKey alarm() {
    return last == null ? null : last.line().key();
  }

  /** An alarm that has just replaced another one cannot have been read yet. */
  private boolean isSettled() {
    return replacedAtNanos == 0 || System.nanoTime() - replacedAtNanos > GRACE_NANOS;
  }
}
