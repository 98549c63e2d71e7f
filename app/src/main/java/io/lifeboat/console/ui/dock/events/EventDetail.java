package io.lifeboat.console.ui.dock.events;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Evidence;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.shell.glossary.TermLinks;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The explanation of one event, with its terms, the facts that led to it, and its cause. */
final class EventDetail extends VBox {
  private static final int MAX_OTHER_EVENTS = 20;

  private final I18n i18n;
  private final Runnable onClose;
  private Consumer<Term> openTerm = term -> {};

  EventDetail(I18n i18n, Runnable onClose) {
    this.i18n = i18n;
    this.onClose = onClose;
    setId("occurrence-detail");
    getStyleClass().add("occurrence-detail");
  }

  void setOnTerm(Consumer<Term> open) {
    openTerm = open;
  }

  /** Shows this event, or nothing for null. */
  void show(@Nullable ClusterEvent open, ConsoleState state) {
    getChildren().clear();
    if (open == null) {
      return;
    }
    Label title = Labels.of(i18n.text(open.title()), "detail-title");
    Boxes.stretched(title);
    HBox head = new HBox(8, title, Buttons.close("detail-close", i18n, onClose));
    Label explanation = Labels.of(i18n.text(open.explanation()));
    explanation.setId("detail-explanation");
    String time = Clock.formatAbsolute(open.atMicros());
    Label when =
        Labels.of(i18n.text(UiMsg.DETAIL_WHEN, time, Long.toString(open.sequence())), "muted");
    Labels.setShown(when, !FailoverSentences.isFailover(open));
    getChildren().addAll(head, when, explanation);
    Glossary glossary = Glossary.of(i18n.language());
    Set<Term> terms =
        glossary.findTerms(i18n.text(open.title()) + "\n" + i18n.text(open.explanation()));
    if (!terms.isEmpty()) {
      getChildren().add(new TermLinks(glossary, terms, term -> openTerm.accept(term)));
    }
    showRelated(UiMsg.DETAIL_EVIDENCE, open.evidence(), open);
    CommandId cause = open.cause();
    if (cause != null) {
      getChildren().add(causeLine(cause, state));
      showRelated(UiMsg.DETAIL_KIN, otherEventsOf(cause, open, state), open);
    }
  }

  private Label causeLine(CommandId cause, ConsoleState state) {
    String name =
        state.commands().stream()
            .filter(c -> c.id().equals(cause))
            .map(LoggedCommand::command)
            .map(Actions::name)
            .map(i18n::text)
            .findFirst()
            .orElse("");
    return Labels.of(i18n.text(UiMsg.DETAIL_CAUSE, cause, name), "detail-cause");
  }

  /** The events of this command that the detail does not show yet. */
  private static List<Evidence> otherEventsOf(
      CommandId cause, ClusterEvent open, ConsoleState state) {
    return state.events().stream()
        .filter(event -> cause.equals(event.cause()) && event.sequence() != open.sequence())
        .filter(event ->
            open.evidence().stream().noneMatch(shown -> shown.sequence() == event.sequence()))
        .limit(MAX_OTHER_EVENTS)
        .map(event -> new Evidence(event.sequence(), event.atMicros(), event.title()))
        .toList();
  }

  private void showRelated(UiMsg heading, List<Evidence> related, ClusterEvent open) {
    if (!related.isEmpty()) {
      getChildren().add(Labels.of(i18n.text(heading), "column-head"));
    }
    for (Evidence each : related) {
      String when = Clock.formatRelative(each.atMicros(), open.atMicros(), i18n);
      getChildren().add(Labels.of(when + "  " + i18n.text(each.text())));
    }
  }
}
