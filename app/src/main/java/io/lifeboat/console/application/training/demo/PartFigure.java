package io.lifeboat.console.application.training.demo;

import java.util.OptionalDouble;

/**
 * A figure as the audience saw it.
 *
 * @param value empty if it was not known
 * @param voters the size of the cluster at that moment
 */
public record PartFigure(Measure measure, OptionalDouble value, int voters) {}
