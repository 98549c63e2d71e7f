package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** An IDE cannot read the JVM's flags from the pom, so its run configuration repeats them. */
class RunConfigurationTest {
  @Test
  void startsTheLauncherWithTheFlagsOfThePom() throws IOException {
    String pom = Files.readString(Path.of("../pom.xml"));
    String flags = pom.replaceFirst("(?s).*<jvm.flags>(.*)</jvm.flags>.*", "$1");

    assertThat(Path.of("../.run/Lifeboat.run.xml"))
        .content()
        .contains('"' + flags + '"', '"' + Launcher.class.getName() + '"');
  }
}
