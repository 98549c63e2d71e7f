package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The shipped policies in Lua. A test of the console shows that those in Python do the same. */
public final class ShippedScripts {
  private static final Path FOLDER =
      Path.of("../assets/src/main/resources/io/lifeboat/assets/policies");

  private ShippedScripts() {}

  public static PolicySource source(String name) throws IOException {
    return PolicySource.of(
        name, PolicyLanguage.LUA, Files.readString(FOLDER.resolve(name + ".lua")));
  }
}
