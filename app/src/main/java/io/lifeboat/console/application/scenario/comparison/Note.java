package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.console.application.text.Text;

/** How a request has ended, and whether that is an error. */
public record Note(Text words, boolean error) {}
