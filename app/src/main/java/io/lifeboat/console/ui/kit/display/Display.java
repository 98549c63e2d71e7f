package io.lifeboat.console.ui.kit.display;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.LongProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleLongProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the displayed state, the selection and the display options for all views. Lives on the
 * JavaFX thread.
 */
public final class Display {
  private final ObjectProperty<@Nullable NodeId> selected =
      new SimpleObjectProperty<>(this, "selected");
  private final BooleanProperty frozen = new SimpleBooleanProperty(this, "frozen");
  private final BooleanProperty presenting = new SimpleBooleanProperty(this, "presenting");
  private final BooleanProperty reduceMotion = new SimpleBooleanProperty(this, "reduceMotion");
  private final BooleanProperty details = new SimpleBooleanProperty(this, "details");
  private final BooleanBinding showsDetails = details.or(presenting);
  private final ObservableSet<String> openedPages = FXCollections.observableSet(new HashSet<>());
  private final BooleanProperty absoluteTime =
      new SimpleBooleanProperty(this, "absoluteTime", true);
  private final LongProperty faultDurationMs = new SimpleLongProperty(this, "faultDurationMs", 0);
  private final ObjectProperty<@Nullable Long> moment = new SimpleObjectProperty<>(this, "moment");
  private final ObjectProperty<@Nullable Command> previewed =
      new SimpleObjectProperty<>(this, "previewed");
  private final ObjectProperty<@Nullable String> lockReason =
      new SimpleObjectProperty<>(this, "lockReason");
  private final List<Consumer<NodeId>> onPick = new ArrayList<>();
  private ConsoleState latest;
  private ConsoleState shown;
  private boolean showsPast;

  public Display(ConsoleState first) {
    this.latest = first;
    this.shown = first;
    frozen.addListener((o, was, is) -> shown = latest);
  }

  /** Accepts a newer state. A frozen display does not change. */
  public void update(ConsoleState state) {
    latest = state;
    if (isLive()) {
      shown = state;
    }
  }

  /** Whether the displayed state follows the latest one, and is neither frozen nor replayed. */
  public boolean isLive() {
    return !frozen.get() && !showsPast;
  }

  /** Shows another moment of the run while the display is frozen. */
  public void showPast(ConsoleState past) {
    if (frozen.get()) {
      shown = past;
    }
  }

  /** Shows a past state instead of the latest one. Null shows the latest again. */
  public void overrideShownState(@Nullable ConsoleState picture) {
    if (picture != null || showsPast) {
      showsPast = picture != null;
      shown = picture == null ? latest : picture;
    }
  }

  /** The latest known state, against which commands are checked. */
  public ConsoleState latest() {
    return latest;
  }

  /** Why faults are locked. Null if they are not, or only for a step of a running Heal all. */
  public ObjectProperty<@Nullable String> lockReasonProperty() {
    return lockReason;
  }

  /** The displayed state. */
  public ConsoleState shown() {
    return shown;
  }

  /** How far the displayed state lags behind the latest one. */
  public long lagMicros() {
    return latest.nowMicros() - shown.nowMicros();
  }

  public ObjectProperty<@Nullable NodeId> selectedProperty() {
    return selected;
  }

  public @Nullable NodeId selected() {
    return selected.get();
  }

  /** Selects a node that the user has clicked or named by key, even if it is selected already. */
  public void pick(NodeId node) {
    selected.set(node);
    onPick.forEach(listener -> listener.accept(node));
  }

  public void addPickListener(Consumer<NodeId> listener) {
    onPick.add(listener);
  }

  /** The command that the user points at, whose effect the picture previews; or null. */
  public ObjectProperty<@Nullable Command> previewedProperty() {
    return previewed;
  }

  public BooleanProperty frozenProperty() {
    return frozen;
  }

  /** Presentation mode: for an audience, with single-key faults. */
  public BooleanProperty presentingProperty() {
    return presenting;
  }

  public BooleanProperty reduceMotionProperty() {
    return reduceMotion;
  }

  /** The user's choice of the switch Details, which is kept between runs. */
  public ReadOnlyBooleanProperty detailsChoice() {
    return details;
  }

  public void chooseDetails(boolean on) {
    details.set(on);
  }

  /** Whether to show what only an expert reads. On the stage, captions rely on it. */
  public BooleanBinding showsDetails() {
    return showsDetails;
  }

  /** The ids of the pages that the user has ever opened. */
  public ObservableSet<String> openedPages() {
    return openedPages;
  }

  /** Takes over the options that are kept between runs. */
  public void apply(Preferences preferences) {
    reduceMotion.set(preferences.reduceMotion());
    details.set(preferences.details());
    openedPages.addAll(preferences.openedPages());
  }

  public BooleanProperty absoluteTimeProperty() {
    return absoluteTime;
  }

  /** The inspected moment in microseconds on the fact clock, or null. */
  public ObjectProperty<@Nullable Long> momentProperty() {
    return moment;
  }

  /** The duration of newly injected faults; 0 means unlimited. */
  public LongProperty faultDurationMsProperty() {
    return faultDurationMs;
  }
}
