package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.OutcomeRemark;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Fonts;
import java.util.regex.Pattern;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.css.PseudoClass;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.Ikon;

/** Shows the last command and its result: ok, failed or unknown. */
public final class FooterView extends HBox {
  private static final PseudoClass ABNORMAL = PseudoClass.getPseudoClass("abnormal");
  private static final Pattern CLAUSE_END = Pattern.compile("(?=[;；])");
  private static final String OMITTED = " …";

  private final I18n i18n;
  private final Display display;
  private final Label command = new Label();
  private final StringProperty result = new SimpleStringProperty("");
  private final Label run = Labels.plain("muted");
  private final HBox tools = new HBox();

  public FooterView(I18n i18n, Display display) {
    this.display = display;
    this.i18n = i18n;
    getStyleClass().add("footer");
    command.setId("last-command");
    Tooltip whole = Tooltips.wrapping(560);
    whole.textProperty().bind(result);
    command.accessibleTextProperty().bind(result);
    command
        .textProperty()
        .bind(
            Bindings.createStringBinding(
                this::fittingResult, result, command.widthProperty(), command.fontProperty()));
    command.setTooltip(whole);
    // If not even one clause fits, its end says what became of the command.
    command.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    Boxes.stretched(command);
    run.setId("run-facts");
    run.setMinWidth(USE_PREF_SIZE);
    tools.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(command, run, tools);
    tools.getChildren().add(createDetailsSwitch());
  }

  private Switch createDetailsSwitch() {
    Switch details = new Switch();
    details.setId("details");
    details.textProperty().bind(i18n.bind(FrameMsg.DETAILS));
    details.setTooltip(Tooltips.bound(i18n.bind(FrameMsg.DETAILS_MEANS)));
    details.setOnToggled(display::chooseDetails);
    display.showsDetails().subscribe(details::show);
    return details;
  }

  /** Adds a small button that changes the window's layout. */
  public void addTool(String id, Ikon icon, MessageKey name, Runnable action) {
    tools.getChildren().add(Buttons.icon(id, icon, i18n.bind(name), action, "flat", "icon-toggle"));
  }

  public void addNewClusterLink(Runnable open) {
    Hyperlink link =
        Buttons.withText(new Hyperlink(), "new-cluster-open", i18n.bind(UiMsg.NEW_CLUSTER_OPEN));
    link.setMinWidth(USE_PREF_SIZE);
    link.setOnAction(e -> open.run());
    getChildren().add(getChildren().indexOf(tools), link);
  }

  public void show(ConsoleState state) {
    Text text = lastCommand(state);
    result.set(i18n.text(text));
    boolean failed = text.key() == UiMsg.COMMAND_FAILED || text.key() == UiMsg.COMMAND_PARTLY_DONE;
    command.pseudoClassStateChanged(ABNORMAL, failed);
    // The reason of a failure needs the room.
    Labels.setShown(run, !failed);
    run.setText(state.phase() == ConsoleState.Phase.BLANK ? "" : describeRun(state));
  }

  private String describeRun(ConsoleState state) {
    String name = state.system().name();
    String engine = state.run().engine().title() + (name.isEmpty() ? "" : " · " + name);
    Text flush = Text.of(state.flushOnCommit() ? UiMsg.RUN_FLUSHED : UiMsg.RUN_NOT_FLUSHED);
    return display.showsDetails().get()
        ? engine
            + " · "
            + i18n.text(UiMsg.RUN_FACTS, state.electionTimeoutMs(), state.heartbeatMs(), flush)
        : engine;
  }

  /** As many whole clauses as there is room for. The tooltip has all of them. */
  private String fittingResult() {
    String whole = result.get();
    double room = command.getWidth() - Fonts.width(OMITTED, command.getFont());
    String start = Fonts.fittingStart(whole, CLAUSE_END, command.getFont(), room);
    return start.isEmpty() || start.equals(whole) ? whole : start + OMITTED;
  }

  public static Text lastCommand(ConsoleState state) {
    LoggedCommand last =
        state.commands().reversed().stream()
            .filter(view -> view.isWorthShowing(state.ledger()))
            .findFirst()
            .orElse(null);
    if (last == null) {
      return Text.of(UiMsg.NO_COMMAND);
    }
    Text name = CommandText.of(last.command(), state).name();
    return switch (last.outcome()) {
      case null -> Text.of(UiMsg.COMMAND_PENDING, name);
      case Outcome.Ok ok -> OutcomeRemark.addTo(Text.of(UiMsg.COMMAND_OK, name), ok);
      case Outcome.Fail fail ->
          Text.of(
              UiMsg.COMMAND_FAILED,
              name,
              fail.detail().isBlank()
                  ? Wording.of(fail.reason())
                  : Phrases.toText(fail.explanation()));
      case Outcome.Info info when Outcome.isPartlyDone(info) ->
          Text.of(UiMsg.COMMAND_PARTLY_DONE, name, Phrases.toText(info.explanation()));
      case Outcome.Info info -> Text.of(UiMsg.COMMAND_NOT_KNOWN, name);
    };
  }
}
