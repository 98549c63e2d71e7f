package io.lifeboat.console.application.training.drill.task;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A drill whose cluster has started without a window.
 *
 * @param seen the state that the trainee may see
 * @param debrief completes when the drill has ended with a score
 * @param recording null if the run is not recorded
 */
public record OpenDrill(
    DrillSession session,
    TaskService tasks,
    Supplier<ConsoleState> seen,
    CompletableFuture<Debrief> debrief,
    @Nullable Path recording) {}
