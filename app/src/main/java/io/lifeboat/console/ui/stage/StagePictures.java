package io.lifeboat.console.ui.stage;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import io.lifeboat.console.application.training.demo.Measure;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.StageSlide;
import io.lifeboat.console.application.training.demo.TalkFigures;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.pages.data.log.SlotsPanel;
import io.lifeboat.console.ui.pages.data.replicas.ReplicasPicture;
import io.lifeboat.console.ui.pages.degradation.SwitchedTraffic;
import io.lifeboat.console.ui.pages.degradation.traffic.StreamsPicture;
import java.nio.file.Path;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** Puts one of the stage's pictures into the window, and draws it. */
final class StagePictures {
  private static final TextFit WHOLE = new TextFit(85, 37);
  private static final TextFit STREAMS = new TextFit(48, 23);
  private static final TextFit ONE_GRID = new TextFit(56, 23);

  private final PresentationHost host;
  private final Lazy<FigureColumn> figures;
  private final Lazy<SlotsPanel> slots;
  private final Lazy<SlotsPanel> oneGrid;
  private final Lazy<ReplicasPicture> replicas;
  private final Label replicasNote;
  private final Lazy<BorderPane> notedReplicas;
  private final Lazy<StreamsPicture> streams;
  private boolean isInteractive = true;
  private boolean hasSlots;
  private final Lazy<SwitchedTraffic> traffic;
  private final Lazy<SlideView> slideView;
  private StagePicture picture = StagePicture.RING;
  private boolean showsSlide;

  StagePictures(ViewContext context, PresentationHost host) {
    I18n i18n = context.i18n();
    this.host = host;
    slideView = new Lazy<>(() -> fitText(new SlideView(i18n), WHOLE));
    figures = new Lazy<>(() -> new FigureColumn(i18n, context.appearance()));
    slots = new Lazy<>(() -> nextToRing(new SlotsPanel(i18n)));
    oneGrid = new Lazy<>(() -> fitText(Boxes.styled(new SlotsPanel(i18n), "stage-grid"), ONE_GRID));
    replicas = new Lazy<>(() -> new ReplicasPicture(context.actions(), i18n));
    replicasNote = Labels.bound(i18n.bind(PresentMsg.NOTE_CHECKSUMS), "stage-note");
    notedReplicas =
        new Lazy<>(
            () -> fitText(new BorderPane(replicas.get(), replicasNote, null, null, null), WHOLE));
    traffic = new Lazy<>(() -> fitText(new SwitchedTraffic(context), WHOLE));
    streams = new Lazy<>(() -> fitText(new StreamsPicture(i18n, context.appearance()), STREAMS));
  }

  private SlotsPanel nextToRing(SlotsPanel panel) {
    panel.getStyleClass().add("stage-slots");
    panel.prefWidthProperty().bind(host.stage().widthProperty().multiply(0.6));
    return fitText(panel, WHOLE);
  }

  private <T extends Region> T fitText(T view, TextFit fit) {
    return fit.apply(view, host.stage().widthProperty());
  }

  StagePicture picture() {
    return picture;
  }

  void select(StagePicture next) {
    picture = next;
    host.stage().setRight(null);
    putIntoWindow();
  }

  /** Covers the picture with a slide of the talk in this file, or uncovers it. */
  void setSlide(@Nullable StageSlide slide, @Nullable Path talk) {
    showsSlide = slide != null;
    if (slide != null) {
      slideView.get().show(slide, talk);
    }
  }

  private void putIntoWindow() {
    host.showPicture(
        showsSlide
            ? slideView.get()
            : switch (picture) {
              case RING, LOG -> null;
              case SLOTS, TAKEOVER -> hasSlots ? oneGrid.get() : null;
              case REPLICAS -> notedReplicas.get();
              case TRAFFIC -> isInteractive ? traffic.get() : streams.get();
            });
  }

  /** In a demonstration, the pictures take no clicks, and the traffic has no switches. */
  void setInteractive(boolean on) {
    isInteractive = on;
    host.stage().setMouseTransparent(!on);
  }

  boolean showsRing() {
    return !showsSlide
        && switch (picture) {
          case RING, LOG -> true;
          case SLOTS, TAKEOVER -> !hasSlots;
          case REPLICAS, TRAFFIC -> false;
        };
  }

  /** Whether the figures next to the ring include this one. */
  boolean shows(Measure measure) {
    return host.stage().getRight() instanceof FigureColumn
        && (measure == Measure.UNSERVED || measure == Measure.LOST);
  }

  void flipSwitch(int number) {
    traffic.get().flip(number);
  }

  void show(ConsoleState state, @Nullable TalkFigures earlier) {
    hasSlots = state.run().algorithm() == Algorithm.PAXOS;
    putIntoWindow(); // A command of the palette may have opened a page.
    if (showsSlide) {
      host.stage().setRight(null);
    } else if (picture == StagePicture.REPLICAS) {
      replicasNote.setVisible(
          state.workload().enabled()
              && state.workload().writePercent() > 0
              && state.service().leaderReady());
      replicas.get().show(state);
    } else if (picture == StagePicture.TRAFFIC && isInteractive) {
      traffic.get().show(state);
    } else if (picture == StagePicture.TRAFFIC) {
      streams.get().show(state);
    } else if (!showsRing()) {
      host.stage().setRight(null);
      oneGrid.get().showOneGrid(state, picture == StagePicture.TAKEOVER);
    } else if (picture == StagePicture.LOG && hasSlots) {
      host.stage().setRight(slots.get());
      slots.get().show(state);
    } else if (!state.work().workers().isEmpty()) {
      host.stage().setRight(null); // The ledger has the figures that matter then.
    } else {
      host.stage().setRight(figures.get());
      figures.get().show(DemoMetrics.of(state), earlier, state);
    }
  }
}
