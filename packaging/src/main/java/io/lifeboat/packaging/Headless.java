package io.lifeboat.packaging;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An environment like that of a machine without Java and without a display: PATH is empty, so that
 * no program of this machine can stand in for a part of the image.
 */
final class Headless {
  static final String OPTIONS = "-Dglass.platform=Headless -Dprism.order=sw";

  private Headless() {}

  /**
   * @param home the directory for all user files
   * @param options additional Java options, or an empty string
   */
  static Map<String, String> environment(Path home, String options) {
    Map<String, String> environment = new HashMap<>();
    environment.put("PATH", home.resolve("no-programs").toString());
    environment.put("HOME", home.toString());
    for (String name : new String[] {"CONFIG", "DATA", "STATE", "CACHE"}) {
      environment.put("XDG_" + name + "_HOME", home.resolve(name).toString());
    }
    environment.put("JAVA_TOOL_OPTIONS", (OPTIONS + " " + options).strip());
    // Without these, Java on Windows takes the folder of the system for temporary files.
    for (String name : List.of("USERPROFILE", "APPDATA", "LOCALAPPDATA", "TMP", "TEMP")) {
      environment.put(name, home.toString());
    }
    String systemRoot = System.getenv("SystemRoot");
    if (systemRoot != null) {
      environment.put("SystemRoot", systemRoot);
    }
    return environment;
  }
}
