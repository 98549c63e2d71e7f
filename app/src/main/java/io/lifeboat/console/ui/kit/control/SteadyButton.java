package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.healing.PlanStep;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Objects;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A place for one action that depends on the cluster's state. For a moment after it was pressed,
 * the button keeps its verb and its target: an action that no longer applies is only disabled.
 */
public final class SteadyButton extends StackPane {
  /** A second click may come from a finger, or from a pointer that slipped off and came back. */
  private static final Duration SECOND_CLICK = Duration.millis(1_500);

  private final PauseTransition afterPress = new PauseTransition(SECOND_CLICK);
  private final ActionButton button = new ActionButton("", this::run);
  private @Nullable Offer shown;
  private @Nullable Offer wanted;

  /**
   * An action.
   *
   * @param identity equal for the same verb and target
   * @param line what it does, or why it cannot be done
   */
  public record Offer(
      String id, Object identity, String name, String line, boolean possible, Runnable run) {

    /** The offer to take a step of the plan of recovery. */
    public static Offer of(String id, PlanStep step, Actions actions, I18n i18n) {
      Command command = Objects.requireNonNull(step.command());
      ActionItem item = actions.item(id, command);
      return new Offer(
          id,
          command,
          i18n.text(step.label()),
          i18n.text(item.isPossible() ? step.benefit() : item.statusText()),
          item.isPossible(),
          () -> actions.submit(command));
    }
  }

  public SteadyButton() {
    getChildren().add(button);
    button.setVisible(false);
    afterPress.setOnFinished(e -> update());
  }

  /** Offers this action as soon as that is safe; null for none. */
  public void offer(@Nullable Offer next) {
    wanted = next;
    update();
  }

  private void update() {
    Offer before = shown;
    Offer next = wanted;
    if (before != null && (next == null || !next.identity.equals(before.identity))) {
      // Disabling also takes the focus away, so that Enter cannot trigger the next action.
      button.show(before.name, before.line, false);
      if (afterPress.getStatus() == Animation.Status.RUNNING) {
        return;
      }
    }
    shown = next;
    button.setVisible(next != null);
    if (next != null) {
      button.button().setId(next.id);
      button.show(next.name, next.line, next.possible);
    }
  }

  private void run() {
    if (shown != null) {
      afterPress.playFromStart();
      shown.run.run();
    }
  }
}
