package io.lifeboat.console.ui.stage;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.data.log.SlotsPanel;
import io.lifeboat.console.ui.pages.data.replicas.ReplicasPicture;
import io.lifeboat.console.ui.pages.degradation.SwitchedTraffic;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.layout.Region;

/** Puts one of the stage's pictures into the window, and draws it. */
final class StagePictures {
  /** The pictures fill a stage of this size, in units of their text size. */
  private static final double WIDTH_EMS = 85;

  private static final double HEIGHT_EMS = 37;

  /** The text sizes that the style sheet has, in pixels. */
  private static final List<Integer> SIZES = List.of(11, 12, 13, 15, 16, 18, 20, 22, 26, 30, 44);

  private final PresentationHost host;
  private final Lazy<FigureColumn> figures;
  private final Lazy<SlotsPanel> slots;
  private final Lazy<ReplicasPicture> replicas;
  private final Lazy<SwitchedTraffic> traffic;
  private StagePicture picture = StagePicture.RING;

  StagePictures(ViewContext context, PresentationHost host) {
    I18n i18n = context.i18n();
    this.host = host;
    figures = new Lazy<>(() -> new FigureColumn(i18n, context.appearance()));
    slots = new Lazy<>(() -> nextToRing(new SlotsPanel(i18n)));
    replicas = new Lazy<>(() -> fitText(new ReplicasPicture(context.actions(), i18n)));
    traffic = new Lazy<>(() -> fitText(new SwitchedTraffic(context)));
  }

  private SlotsPanel nextToRing(SlotsPanel panel) {
    panel.getStyleClass().add("stage-slots");
    panel.prefWidthProperty().bind(host.stage().widthProperty().multiply(0.6));
    return fitText(panel);
  }

  /** A projector has few pixels or many, and the audience sits equally far from it. */
  private <T extends Region> T fitText(T view) {
    Runnable fit =
        () -> {
          double px = Math.min(host.stage().getWidth() / WIDTH_EMS, view.getHeight() / HEIGHT_EMS);
          int size = SIZES.stream().filter(each -> each <= px).reduce(SIZES.getFirst(), Math::max);
          SIZES.forEach(
              each ->
                  view.pseudoClassStateChanged(
                      PseudoClass.getPseudoClass("px" + each), each == size));
        };
    view.getStyleClass().add("stage-picture");
    view.heightProperty().subscribe(fit);
    host.stage().widthProperty().subscribe(fit);
    return view;
  }

  StagePicture picture() {
    return picture;
  }

  void select(StagePicture next) {
    picture = next;
    host.stage().setRight(null);
    putIntoWindow();
  }

  private void putIntoWindow() {
    host.showPicture(
        switch (picture) {
          case RING, LOG -> null;
          case REPLICAS -> replicas.get();
          case TRAFFIC -> traffic.get();
        });
  }

  /** In a demonstration, the pictures take no clicks, and the switches show no keys. */
  void setInteractive(boolean on) {
    host.stage().setMouseTransparent(!on);
    traffic
        .ifCreated()
        .ifPresent(
            view -> view.pseudoClassStateChanged(PseudoClass.getPseudoClass("scripted"), !on));
  }

  void flipSwitch(int number) {
    traffic.get().flip(number);
  }

  void show(ConsoleState state) {
    putIntoWindow(); // A command of the palette may have opened a page.
    if (picture == StagePicture.REPLICAS) {
      replicas.get().show(state);
    } else if (picture == StagePicture.TRAFFIC) {
      traffic.get().show(state);
    } else if (picture == StagePicture.LOG && state.run().algorithm() == Algorithm.PAXOS) {
      host.stage().setRight(slots.get());
      slots.get().show(state);
    } else {
      host.stage().setRight(figures.get());
      figures.get().show(DemoMetrics.of(state), state);
    }
  }
}
