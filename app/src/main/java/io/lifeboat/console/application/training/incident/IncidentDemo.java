package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.TalkPosition;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns an incident's scenario into a demonstration. Each caption is a part with the steps of its
 * time. The captions share the rest of two minutes. The lesson comes last.
 */
final class IncidentDemo {
  private static final int MINUTES = 2;
  private static final long LESSON_MS = 15_000;
  private static final long COMMAND_LIMIT_MS = 30_000;

  private IncidentDemo() {}

  /**
   * What is said from a moment on.
   *
   * @param atMs on the scenario's clock
   * @param inRealTime whether it gets no extra time, because a timed fault is running
   */
  record Caption(long atMs, BilingualText text, StagePicture picture, boolean inRealTime) {}

  static Demo of(Drill drill, Scenario scenario, List<Caption> captions) {
    long endMs =
        Math.max(scenario.durationMs(), captions.isEmpty() ? 0 : captions.getLast().atMs()) + 1;
    long spareMs =
        Math.max(0, MINUTES * 60_000 - LESSON_MS - endMs)
            / Math.max(1, captions.stream().filter(each -> !each.inRealTime()).count());
    List<Demo.Part> parts = new ArrayList<>();
    for (int i = 0; i < captions.size(); i++) {
      Caption caption = captions.get(i);
      long toMs = i + 1 < captions.size() ? captions.get(i + 1).atMs() : endMs;
      List<Step> steps =
          scenario.steps().stream()
              .filter(step -> step.atMs() >= caption.atMs() && step.atMs() < toMs)
              .map(step ->
                  new Step(
                      step.atMs() - caption.atMs(),
                      step.word(),
                      step.action(),
                      step.expect(),
                      step.expectValue(),
                      step.when()))
              .toList();
      long restMs = toMs - caption.atMs() - (steps.isEmpty() ? 0 : steps.getLast().atMs());
      parts.add(part(caption, steps, restMs + (caption.inRealTime() ? 0 : spareMs), null));
    }
    BilingualText rule = drill.rule().words();
    parts.add(part(new Caption(0, rule, StagePicture.RING, false), List.of(), LESSON_MS, rule));
    return new Demo(
        drill.id(),
        drill.title(),
        MINUTES,
        parts,
        seed ->
            DrillCluster.config(drill, seed)
                .orElseThrow(() ->
                    new IllegalArgumentException("no policy " + drill.initialCluster().policy())),
        Demo.Mode.TALK,
        TalkPosition.TITLE,
        null);
  }

  private static Demo.Part part(
      Caption caption, List<Step> steps, long restMs, @Nullable BilingualText lesson) {
    return new Demo.Part(
        caption.text(),
        caption.picture(),
        null,
        false,
        steps,
        Demo.Condition.NOTHING,
        COMMAND_LIMIT_MS,
        restMs,
        null,
        caption.inRealTime(),
        null,
        null,
        null,
        lesson);
  }
}
