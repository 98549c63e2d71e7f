package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.files.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedPoliciesTest {
  @Test
  void loadsPolicyHistoryFromReleasedVersion(@TempDir Path directory) throws IOException {
    Path file = Released.unpack(directory).resolve("user/config/lifeboat/policies.json");
    UserFile.Loaded<PolicyHistory> loaded = new PolicyHistoryStore(file).load();

    assertThat(loaded.problem()).isNull();
    assertThat(loaded.content().versions()).isNotEmpty();
  }
}
