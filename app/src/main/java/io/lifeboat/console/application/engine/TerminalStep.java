package io.lifeboat.console.application.engine;

import io.lifeboat.console.application.text.Text;
import java.util.List;

/**
 * A step that only an engine's own tools can take.
 *
 * @param lines none if the step is to wait for such a tool
 */
public record TerminalStep(Text name, Text benefit, Text evidence, List<String> lines) {}
