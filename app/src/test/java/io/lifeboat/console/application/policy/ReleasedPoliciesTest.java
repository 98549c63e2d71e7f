package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.files.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedPoliciesTest {
  @ParameterizedTest
  @CsvSource({"861ac11, user", "c609389, training/user"})
  void loadsPolicyHistoryFromReleasedVersion(String version, String home, @TempDir Path directory)
      throws IOException {
    Path file =
        Released.unpack(version, directory).resolve(home + "/config/lifeboat/policies.json");
    UserFile.Loaded<PolicyHistory> loaded = new PolicyHistoryStore(file).load();

    assertThat(loaded.problem()).isNull();
    assertThat(loaded.content().versions()).isNotEmpty();
  }
}
