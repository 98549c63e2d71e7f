package io.lifeboat.console.ui.shell.tour;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.training.tour.Tour;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What the tour needs from its window.
 *
 * @param open called at each new step, to open the panel that it describes
 * @param isReplaying whether the window shows the last election in slow motion
 * @param submit sends a command to the cluster
 */
public record TourHost(
    Consumer<Tour> open, BooleanSupplier isReplaying, Consumer<Command> submit) {}
