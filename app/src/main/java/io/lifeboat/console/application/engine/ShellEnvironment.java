package io.lifeboat.console.application.engine;

import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.Text;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a trainee's shell needs to work with an engine.
 *
 * @param removedPrefixes inherited variables that start like this could point at another cluster
 * @param folders these come first on the PATH
 * @param advice how to reach the cluster
 */
public record ShellEnvironment(
    Map<String, String> variables,
    List<String> removedPrefixes,
    List<Path> folders,
    List<Text> advice) {
  static final ShellEnvironment EMBEDDED =
      new ShellEnvironment(Map.of(), List.of(), List.of(), List.of(Text.of(ShellMsg.TOOLS)));

  public ShellEnvironment withVariable(String name, String value) {
    Map<String, String> all = new LinkedHashMap<>(variables);
    all.put(name, value);
    return new ShellEnvironment(all, removedPrefixes, folders, advice);
  }

  public ShellEnvironment withFolder(Path first) {
    return new ShellEnvironment(
        variables,
        removedPrefixes,
        Stream.concat(Stream.of(first), folders.stream()).toList(),
        advice);
  }

  /** The start of the PATH, with a separator at its end. */
  public String pathPrefix() {
    return folders.stream().map(each -> each + File.pathSeparator).collect(Collectors.joining());
  }
}
