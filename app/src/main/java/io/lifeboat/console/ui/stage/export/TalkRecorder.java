package io.lifeboat.console.ui.stage.export;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.application.training.export.Film;
import io.lifeboat.console.application.training.export.Frame;
import io.lifeboat.console.application.training.export.Slide;
import io.lifeboat.console.application.training.export.Take;
import io.lifeboat.console.ui.kit.fx.FrameClock;
import io.lifeboat.console.ui.stage.Presentation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Parent;
import org.jspecify.annotations.Nullable;

/** Clicks through a talk as a speaker would, and makes a slide of each card and each part. */
public final class TalkRecorder {
  private final Presentation presentation;
  private final StageCamera camera;
  private final Consumer<Slide> onSlide;
  private final FrameClock clock = new FrameClock(this::onFrame);
  private final CompletableFuture<Void> played = new CompletableFuture<>();
  private CompletableFuture<Void> encoded = CompletableFuture.completedFuture(null);
  private int recordedParts;
  private @Nullable Take take;

  /**
   * Creates the recorder of one window.
   *
   * @param draw draws all parts of the window at once
   * @param onSlide receives the slides in their order, off the JavaFX thread
   */
  public TalkRecorder(
      Presentation presentation, Parent root, Runnable draw, Consumer<Slide> onSlide) {
    this.presentation = presentation;
    this.camera = new StageCamera(root, draw);
    this.onSlide = onSlide;
  }

  /** Starts the talk. The result completes after its last slide. */
  public CompletableFuture<Void> record(Demo demo, long seed) {
    presentation.startDemo(
        demo,
        seed,
        _ -> played.completeExceptionally(new IllegalStateException("the talk left its cluster")));
    clock.start();
    return played.thenCompose(_ -> encoded);
  }

  public void stop() {
    clock.stop();
  }

  private void onFrame(long nowNanos) {
    try {
      advance(presentation.talk().orElseThrow(), TimeUnit.NANOSECONDS.toMillis(nowNanos));
    } catch (RuntimeException e) {
      played.completeExceptionally(e);
    }
    if (played.isDone()) {
      stop();
    }
  }

  private void advance(Talk talk, long nowMs) {
    if (talk.phase() == Talk.Phase.TITLE) {
      recordCard();
      presentation.step(1);
    } else if (talk.phase() == Talk.Phase.SCRIPT && talk.number() > recordedParts) {
      recordPart(talk, nowMs);
    } else if (talk.phase() == Talk.Phase.CLOSING) {
      recordCard();
      played.complete(null);
    }
  }

  private void recordCard() {
    camera.prepare();
    String words = StageCamera.words(presentation.cards());
    encode(List.of(camera.take(0)), film -> new Slide.Card(film, words));
  }

  private void recordPart(Talk talk, long nowMs) {
    Take running = take;
    if (running == null) {
      camera.prepare();
      running = new Take(talk, nowMs);
      take = running;
    }
    if (running.advance(nowMs, camera::take)) {
      int number = talk.number();
      String caption = camera.caption();
      Slide.Place place = camera.captionPlace();
      long slowdown = talk.presenter().slowdownFactor();
      Text problem = running.problem();
      encode(
          running.frames(),
          film -> new Slide.Part(film, number, caption, place, slowdown, problem));
      recordedParts = number;
      take = null;
      presentation.step(1);
    }
  }

  private void encode(List<Frame> frames, Function<Film, Slide> slide) {
    encoded = encoded.thenRunAsync(() -> onSlide.accept(slide.apply(Film.of(frames))));
  }
}
