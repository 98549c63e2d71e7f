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
  /** curl sends even a request for this address to a proxy, unless {@code no_proxy} names it. */
  public static final String LOOPBACK = "127.0.0.1";

  static final ShellEnvironment EMBEDDED =
      new ShellEnvironment(Map.of(), List.of(), List.of(), List.of(Text.of(ShellMsg.TOOLS)));

  /** The user's {@code no_proxy} with the nodes' address. curl knows "*" only as the whole list. */
  public static String noProxy(Map<String, String> inherited) {
    String lower = inherited.getOrDefault("no_proxy", "");
    String own = lower.isEmpty() ? inherited.getOrDefault("NO_PROXY", "") : lower;
    if (own.equals("*") || List.of(own.split(",", -1)).contains(LOOPBACK)) {
      return own;
    }
    return own.isEmpty() ? LOOPBACK : own + "," + LOOPBACK;
  }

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
