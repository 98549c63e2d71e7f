package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JavaCommandTest {
  @Test
  void nodeInheritsOnlyCacheThatIsInUse() {
    List<String> flags = List.of("-XX:AOTCache=a.aot", "-Xmx4g", "--add-opens=a");
    assertThat(JavaCommand.inherited(flags, true))
        .containsExactly("-XX:AOTCache=a.aot", "--add-opens=a");
    assertThat(JavaCommand.inherited(flags, false)).containsExactly("--add-opens=a");
  }
}
