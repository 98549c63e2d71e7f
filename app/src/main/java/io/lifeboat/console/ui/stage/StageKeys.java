package io.lifeboat.console.ui.stage;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.side.faults.QuickFault;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * The keys that act only on the stage. A key for a fault or a picture interrupts a demonstration.
 */
public final class StageKeys implements Predicate<KeyEvent> {
  private static final Map<String, QuickFault> FAULTS =
      Map.of(
          "x",
          QuickFault.KILL_LEADER,
          "s",
          QuickFault.SPLIT_NETWORK,
          "w",
          QuickFault.SLOW_LINK,
          "d",
          QuickFault.DAMAGE_DATA,
          "o",
          QuickFault.OVERLOAD);
  private static final String HEAL = "h";

  /** Many clickers send the full stop. */
  private static final Set<String> BLACK = Set.of("b", ".");

  private static final Map<String, Integer> CHAPTERS = Map.of("n", 1, "p", -1);

  private static final Set<KeyCode> FORWARD =
      Set.of(KeyCode.PAGE_DOWN, KeyCode.RIGHT, KeyCode.DOWN);

  private final ClickGuard clicks = new ClickGuard(System.nanoTime());
  private final Presentation presentation;
  private final BooleanSupplier isFormOpen;
  private final Display display;
  private final Consumer<Command> submit;
  private final Consumer<Text> say;
  private final Runnable heal;

  public StageKeys(
      Presentation presentation,
      BooleanSupplier isFormOpen,
      Display display,
      Consumer<Command> submit,
      Consumer<Text> say,
      Runnable heal) {
    this.presentation = presentation;
    this.isFormOpen = isFormOpen;
    this.display = display;
    this.submit = submit;
    this.say = say;
    this.heal = heal;
  }

  /** Handles a key, and returns whether it was one of the stage's. */
  @Override
  public boolean test(KeyEvent key) {
    if (FORWARD.contains(key.getCode())) {
      return onForward(key);
    }
    if (!isListening() || key.getEventType() == KeyEvent.KEY_RELEASED) {
      return false;
    }
    return key.getEventType() == KeyEvent.KEY_TYPED
        ? onTyped(key.getCharacter().toLowerCase(Locale.ROOT))
        : onPressed(key);
  }

  private boolean isListening() {
    return presentation.isActive() && !isFormOpen.getAsBoolean();
  }

  private boolean onForward(KeyEvent key) {
    if (key.getEventType() == KeyEvent.KEY_RELEASED) {
      clicks.release(System.nanoTime());
      return false;
    }
    // The click that closes the chooser may bounce too.
    boolean counts = clicks.press(System.nanoTime());
    if (!isListening()) {
      return false;
    }
    if (counts || presentation.talk().isEmpty()) {
      presentation.step(1);
    }
    return true;
  }

  /** Called after each drawing, so that a part stays until the audience could see it. */
  public void onDrawn() {
    Optional<Talk> scripted = presentation.talk().filter(it -> it.phase() == Talk.Phase.SCRIPT);
    clicks.show(scripted.map(Talk::number).orElse(0), System.nanoTime());
  }

  private boolean onPressed(KeyEvent key) {
    switch (key.getCode()) {
      case PAGE_UP, LEFT, UP -> presentation.step(-1);
      case TAB -> {
        if (!key.isAltDown() && presentation.requireFreeStage()) {
          StagePicture next = presentation.pictures().picture().next();
          presentation.pictures().select(key.isShiftDown() ? next.next() : next);
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean onTyped(String character) {
    if (BLACK.contains(character)) {
      presentation.toggleBlack();
      return true;
    }
    Optional<Talk> talk = presentation.talk();
    if (talk.isPresent() && CHAPTERS.containsKey(character)) {
      presentation.returnToLive();
      talk.get().jumpByChapter(CHAPTERS.get(character));
      return true;
    }
    StagePictures pictures = presentation.pictures();
    QuickFault fault = FAULTS.get(character);
    boolean isSwitch = character.matches("[1-9]") && pictures.picture() == StagePicture.TRAFFIC;
    if (fault != null) {
      inject(fault);
    } else if (character.equals(HEAL)) {
      heal();
    } else if (!isSwitch) {
      return false;
    } else if (presentation.requireFreeStage()) {
      pictures.flipSwitch(Integer.parseInt(character));
    }
    return true;
  }

  /** The key that injects this fault. */
  public static String keyOf(QuickFault fault) {
    return FAULTS.entrySet().stream()
        .filter(each -> each.getValue() == fault)
        .map(each -> each.getKey().toUpperCase(Locale.ROOT))
        .findFirst()
        .orElseThrow();
  }

  /** Does what the key for Heal all does. */
  public void heal() {
    if (presentation.requireFreeStage()) {
      heal.run();
    }
  }

  /** Does what the key for this fault does. */
  public void inject(QuickFault fault) {
    if (!presentation.requireFreeStage()) {
      return;
    }
    StagePictures pictures = presentation.pictures();
    ConsoleState state = display.latest();
    fault
        .command(state, display.faultDurationMsProperty().get())
        .ifPresentOrElse(
            submit,
            () ->
                say.accept(
                    state.service().leader() == null
                        ? Text.of(PresentMsg.KEY_NEEDS_LEADER, Text.of(fault.label()))
                        : fault.unavailableReason(state)));
    if (fault == QuickFault.DAMAGE_DATA) {
      pictures.select(StagePicture.REPLICAS);
    } else if (fault == QuickFault.OVERLOAD) {
      pictures.select(StagePicture.TRAFFIC);
    }
  }
}
