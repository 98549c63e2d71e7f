package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyFilesTest {
  @TempDir Path folder;

  private static String refusal(ThrowingCallable call) {
    RefusedFileException refused = catchThrowableOfType(RefusedFileException.class, call);
    return Messages.strict(Language.ENGLISH).format(refused.refusalReason());
  }

  @Test
  void roundTripsPolicyFile() throws Exception {
    Path file = folder.resolve("mine.py");
    Draft written = PolicyFiles.write(Draft.empty(PolicyLanguage.PYTHON), file);
    assertThat(written.name()).isEqualTo("mine");
    assertThat(PolicyFiles.read(file)).isEqualTo(written);
    Files.writeString(file, "a\r\nb\r\n");
    assertThat(PolicyFiles.read(file).text()).isEqualTo("a\nb\n");
  }

  @Test
  void rejectsInvalidPolicyFiles() throws Exception {
    Path large = Files.writeString(folder.resolve("large.lua"), "-".repeat(16 * 1024 + 1));
    Path bytes = Files.write(folder.resolve("bytes.lua"), new byte[] {(byte) 0xff});
    assertThat(refusal(() -> PolicyFiles.read(folder.resolve("text.txt"))))
        .contains("must end in .lua or .py");
    assertThat(refusal(() -> PolicyFiles.read(large))).contains("must not exceed 16,384 bytes");
    assertThat(refusal(() -> PolicyFiles.read(bytes))).contains("not UTF-8");
    assertThat(refusal(() -> PolicyFiles.read(folder.resolve("none.lua"))))
        .contains("cannot be read");
    Draft long16 = Draft.empty(PolicyLanguage.LUA).withText("-".repeat(16 * 1024 + 1));
    assertThat(refusal(() -> PolicyFiles.write(long16, large)))
        .contains("must not exceed 16,384 bytes");
  }

  @Test
  void appendsLanguageExtensionWithoutSilentOverwrite() throws Exception {
    assertThat(PolicyFiles.targetFile(folder.resolve("a"), PolicyLanguage.LUA))
        .isEqualTo(folder.resolve("a.lua"));
    assertThat(PolicyFiles.targetFile(folder.resolve("a.lua"), PolicyLanguage.LUA))
        .isEqualTo(folder.resolve("a.lua"));
    assertThat(refusal(() -> PolicyFiles.targetFile(folder.resolve("a.py"), PolicyLanguage.LUA)))
        .contains("in Lua, so the file name must end in .lua");
    Files.createFile(folder.resolve("a.lua"));
    assertThat(refusal(() -> PolicyFiles.targetFile(folder.resolve("a"), PolicyLanguage.LUA)))
        .contains("a.lua already exists");
  }
}
