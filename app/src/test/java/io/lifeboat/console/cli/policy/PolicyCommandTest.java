package io.lifeboat.console.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.console.application.policy.NeedsPython;
import io.lifeboat.console.cli.ConsoleCommandTest;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(300)
class PolicyCommandTest extends ConsoleCommandTest {
  private String file(String name, String... lines) throws IOException {
    return Files.write(directory.resolve(name), List.of(lines)).toString();
  }

  @Test
  void printsTablesAndCostForValidPolicy() throws IOException {
    String file =
        file(
            "night.lua",
            "function decide(r, h)",
            "  if r.kind == 'WRITE' and not h.hasQuorum then return 'READ_ONLY' end",
            "  return r.priority == 'BATCH' and 'SHED' or 'FULL'",
            "end");
    assertThat(execute("policy", "check", file, "--lang", "en")).isZero();
    assertThat(out.toString().lines())
        .contains(
            "In a healthy cluster:",
            "                     CRITICAL    NORMAL      BATCH",
            "  WRITE              FULL        FULL        SHED",
            "Without a quorum:",
            "  WRITE              READ_ONLY   READ_ONLY   READ_ONLY")
        .anyMatch(line -> line.startsWith(file + ": no errors (149 bytes, SHA-256 "))
        .anyMatch(line -> line.matches("One decision takes [0-9.,]+ µs .*"));
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void showsDecisionsUnderOverload() {
    assertThat(execute("policy", "check", "conservative.lua", "--lang", "en")).isZero();
    assertThat(out.toString().lines())
        .containsSequence(
            "Under overload:",
            "                     CRITICAL    NORMAL      BATCH",
            "  WRITE              FULL        QUEUED      SHED");
  }

  private String fileWithWarning() throws IOException {
    return file(
        "night.lua",
        "function decide(r, h)",
        "  return r.priority == 'batch' and 'SHED' or 'FULL'",
        "end");
  }

  @Test
  void warnsAndExitsZero() throws IOException {
    String file = fileWithWarning();
    String message = "r.priority is never \"batch\". Did you mean \"BATCH\"?";
    assertThat(execute("policy", "check", file, "--lang", "en")).isZero();
    assertThat(out.toString().lines())
        .startsWith(file + ":2:24: warning: " + message)
        .anyMatch(line -> line.startsWith(file + ": no errors, 1 warning ("));
    out.getBuffer().setLength(0);
    assertThat(execute("policy", "check", file, "--lang", "zh")).isZero();
    assertThat(out.toString()).startsWith(file + ":2:24: 警告：r.priority 永远不会是");
    out.getBuffer().setLength(0);
    assertThat(execute("policy", "check", file, "--json", "--lang", "en")).isZero();
    JsonNode report = JsonMapper.shared().readTree(out.toString());
    assertThat(report.get("sound").asBoolean()).isTrue();
    JsonNode warning = report.get("warnings").get(0);
    assertThat(warning.get("column").asInt()).isEqualTo(24);
    assertThat(warning.get("kind").asString()).isEqualTo("MISSPELT_VALUE");
    assertThat(warning.get("message").asString()).isEqualTo(message);
  }

  @Test
  void consoleStartsWithPolicyAndWarns() throws IOException {
    String file = fileWithWarning();
    assertThat(execute("--policy", file, "--lang", "en")).isEqualTo(OPENED);
    assertThat(err.toString()).startsWith(file + ":2:24: warning: ");
  }

  @Test
  @NeedsPython
  void shippedPoliciesHaveNoWarnings() throws UserErrorException {
    for (String name : PolicyCommands.allFiles()) {
      assertThat(new ScriptEngines().review(PolicyCheck.source(name)).warnings())
          .as(name)
          .isEmpty();
    }
  }

  @Test
  void reportsErrorsWithFileAndLineAndExitsOne() throws IOException {
    String file = file("night.lua", "function decide(r, h)", "  return nosuch()", "end");
    assertThat(execute("policy", "check", file, "--lang", "en")).isEqualTo(1);
    assertThat(out.toString().lines())
        .startsWith(file + ":2:10: failed: there is no 'nosuch' in a policy", "    return nosuch()")
        .anyMatch(line -> line.startsWith(file + ": 1 error ("));
    out.getBuffer().setLength(0);
    assertThat(execute("policy", "check", file, "--lang", "zh")).isEqualTo(1);
    assertThat(out.toString()).contains(file + ":2:10: 运行失败：", "1 处错误");
  }

  @Test
  @NeedsPython
  void checksPythonPolicies() throws IOException {
    String file = file("night.py", "import os", "def decide(r, h):", "    return 'FULL'");
    assertThat(execute("policy", "check", file, "--lang", "en")).isEqualTo(1);
    assertThat(out.toString())
        .contains(file + ":1:1: not allowed: import is not allowed in a policy");
    assertThat(err.toString()).contains("Starting Python");
  }

  @Test
  void jsonContainsFullReport() throws IOException {
    String file = file("night.lua", "function decide(r, h)", "  return 'FULL'", "end");
    assertThat(execute("policy", "check", file, "--json", "--lang", "en")).isZero();
    JsonNode report = JsonMapper.shared().readTree(out.toString());
    assertThat(report.get("language").asString()).isEqualTo("LUA");
    assertThat(report.get("sound").asBoolean()).isTrue();
    assertThat(report.get("sha256").asString()).hasSize(64);
    assertThat(report.get("tables").get("WITHOUT_QUORUM").get("SCAN").get("BATCH").asString())
        .isEqualTo("FULL");
    assertThat(report.get("cost").get("medianMicros").asDouble()).isPositive();

    out.getBuffer().setLength(0);
    String faulty = file("dusk.lua", "function decide(r, h)", "  return 1", "end");
    assertThat(execute("policy", "check", faulty, "--json", "--lang", "en")).isEqualTo(1);
    JsonNode fault = JsonMapper.shared().readTree(out.toString()).get("faults").get(0);
    assertThat(fault.get("line").asInt()).isEqualTo(2);
    assertThat(fault.get("column").asInt()).isEqualTo(3);
    assertThat(fault.get("kind").asString()).isEqualTo("BAD_VERDICT");
    assertThat(fault.get("text").asString()).isEqualTo("return 1");
  }

  @Test
  void rejectsNonPolicyFiles() throws IOException {
    assertMistake(directory.resolve("no.lua").toString(), "cannot be read (no such file");
    assertMistake(directory.toString(), "is a directory");
    assertMistake(file("night.txt", "x"), "must end in .lua or .py");
    assertMistake(file("large.lua", "-- " + "x".repeat(20_000)), "is too large");
    Path bytes = Files.write(directory.resolve("bytes.lua"), new byte[] {(byte) 0xC3, 0x28});
    assertMistake(bytes.toString(), "invalid UTF-8");
    assertMistake("nosuch", "must end in .lua or .py");
  }

  private void assertMistake(String file, String text) {
    err.getBuffer().setLength(0);
    assertThat(execute("policy", "check", file, "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains(text).hasLineCount(1);
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void listsShowsAndChecksShippedPolicies() {
    assertThat(execute("policy", "list", "--lang", "en")).isZero();
    assertThat(out.toString())
        .contains("conservative.lua, conservative.py", "availability-first.lua", "cost-first.py");
    out.getBuffer().setLength(0);
    assertThat(execute("policy", "show", "cost-first.py", "--lang", "en")).isZero();
    assertThat(out.toString()).startsWith("# Cost first:").contains("def decide(r, h):");
    out.getBuffer().setLength(0);
    assertThat(execute("policy", "check", "cost-first.lua", "--lang", "en")).isZero();
    assertThat(out.toString()).contains("cost-first.lua: no errors");
    assertThat(execute("policy", "show", "nosuch", "--lang", "en")).isEqualTo(2);
    assertThat(err.toString())
        .contains("no shipped policy named nosuch", "conservative.lua, conservative.py");
  }

  @Test
  void printsHelpWithoutSubcommand() {
    assertThat(execute("policy", "--lang", "en")).isEqualTo(2);
    assertThat(out.toString()).contains("check", "list", "show");
  }
}
