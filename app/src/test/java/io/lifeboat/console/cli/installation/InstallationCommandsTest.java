package io.lifeboat.console.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.diagnostics.NoWindowException;
import io.lifeboat.console.application.diagnostics.smoke.SmokeProgress;
import io.lifeboat.console.application.diagnostics.smoke.SmokeStep;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class InstallationCommandsTest {
  @TempDir private Path home;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final Terminal terminal =
      new Terminal(new PrintWriter(out, true), new PrintWriter(err, true));
  private UserDirectories places;

  @BeforeEach
  void makePlaces() throws IOException {
    Path logs = Files.createDirectories(home.resolve("state").resolve("logs"));
    places =
        new UserDirectories(
            home.resolve("config"), home.resolve("data"), logs, home.resolve("cache"));
  }

  // The doctor

  @Test
  void machineReportOmitsSecrets() {
    Map<DoctorItem, Object> found =
        new MachineReport(
                Map.of(
                    "DISPLAY", "secret-host:10.0",
                    "JAVA_TOOL_OPTIONS", "-Dpassword=secret-word",
                    "XDG_SESSION_TYPE", "x11",
                    "AWS_SECRET", "secret-key"),
                home,
                places)
            .collect();

    assertThat(found).containsOnlyKeys(DoctorItem.values());
    assertThat(found.toString())
        .doesNotContain("secret", home.toString())
        .contains("path=~", "JAVA_TOOL_OPTIONS", "x11");
    assertThat(found.get(DoctorItem.CONFIG))
        .asInstanceOf(InstanceOfAssertFactories.type(MachineReport.PathSpace.class))
        .satisfies(place -> {
          assertThat(place.path()).isEqualTo(Path.of("~", "config").toString());
          assertThat(place.exists()).isFalse();
          assertThat(place.writable()).isTrue();
          assertThat(place.free().bytes()).isPositive();
        });
  }

  @Test
  void reportsOnlyLatestErrorCodesFromLogs() throws IOException {
    Files.writeString(
        places.logs().resolve("console.1.log"),
        "2026-11-23T10:00:00.000+01:00 ERROR [main] x: LB-002: /home/u/secret\n");
    Files.writeString(
        places.logs().resolve("console.log"),
        """
        2026-11-23T11:00:00.000+01:00 WARN  [main] x: nothing
        no line of a log LB-009
        2026-11-23T12:00:00.000+01:00 ERROR [main] x: LB-001: uncaught \u4e2d
        """);

    assertThat(ErrorCodes.findRecent(places.logs()))
        .containsExactly("2026-11-23T10:00:00 LB-002", "2026-11-23T12:00:00 LB-001");
    assertThat(ErrorCodes.findRecent(home.resolve("nowhere"))).isEmpty();
  }

  @Test
  void limitsReportToLastTenErrors() throws IOException {
    Files.write(
        places.logs().resolve("console.log"),
        IntStream.range(10, 40)
            .mapToObj(i -> "2026-11-23T10:00:" + i + ".000+01:00 ERROR [main] x: LB-003: y")
            .toList());

    assertThat(ErrorCodes.findRecent(places.logs()))
        .hasSize(10)
        .last()
        .isEqualTo("2026-11-23T10:00:39 LB-003");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void doctorPrintsInBothLanguages(Language language) {
    Messages messages = Messages.strict(language);
    LifeboatCommand command = command(options -> 0);

    assertThat(
            command.execute(
                List.of("doctor", "--lang", language == Language.ENGLISH ? "en" : "zh")))
        .isZero();
    assertThat(out.toString().lines()).hasSameSizeAs(DoctorItem.values());
    for (DoctorItem examined : DoctorItem.values()) {
      assertThat(out.toString()).contains(messages.get(examined.label()));
    }
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void doctorPrintsJson() {
    assertThat(command(options -> 0).execute(List.of("doctor", "--json"))).isZero();
    JsonNode json = JsonMapper.shared().readTree(out.toString());

    for (DoctorItem examined : DoctorItem.values()) {
      assertThat(json.has(examined.name().toLowerCase(Locale.ROOT))).as(examined.name()).isTrue();
    }
    assertThat(json.get("memory").longValue()).isGreaterThan(1 << 20);
    assertThat(json.get("ports").get("tried").intValue()).isEqualTo(9);
    assertThat(json.get("packaged").booleanValue()).isFalse();
  }

  // The manual page

  @ParameterizedTest
  @ValueSource(strings = {"en", "zh"})
  void manualCoversEveryCommandAndOption(String language) {
    assertThat(command(options -> 0).execute(List.of("manual", "--lang", language))).isZero();
    String page = out.toString();

    assertThat(page)
        .startsWith(".TH \"LIFEBOAT\" \"1\"")
        .contains("lifeboat backup verify", "lifeboat policy check", "\\-\\-election\\-timeout")
        .doesNotContain("lifeboat manual", "%n", "%%", "⟦");
    assertThat(page.lines().filter(line -> line.startsWith(".")))
        .allMatch(line -> line.matches("\\.(TH|SH|SS|TP|PP)( \".*\")*"));
  }

  @Test
  void helpHidesManualCommand() {
    command(options -> 0).execute(List.of("--lang", "en", "help", "--all"));

    assertThat(out.toString()).contains("doctor", "smoke").doesNotContain("manual");
  }

  // Trying it out

  @Test
  void smokeReportsEachStep() {
    ToIntFunction<ConsoleOptions> opener =
        options -> {
          ConsoleOptions.Smoke smoke = (ConsoleOptions.Smoke) options.start();
          assertThat(smoke.limit()).isEqualTo(Duration.ofSeconds(7));
          smoke.progress().accept(new SmokeProgress(SmokeStep.FIRST_LEADER, true, 1234, "n3"));
          smoke
              .progress()
              .accept(new SmokeProgress(SmokeStep.NEXT_LEADER, false, 7000, "not within 7 s"));
          return 3;
        };

    assertThat(command(opener).execute(List.of("smoke", "--lang", "en", "--limit", "7")))
        .isEqualTo(3);
    assertThat(out.toString()).isEqualTo("1234 ms  first leader n3\n");
    assertThat(err.toString()).isEqualTo("not reached: next leader (not within 7 s)\n");
  }

  @Test
  void failedWindowIsOneLineAndExitCode3() {
    ToIntFunction<ConsoleOptions> opener =
        options -> {
          throw new NoWindowException(new IllegalAccessError("first\nsecond"));
        };
    assertThat(command(opener).execute(List.of("--lang", "en"))).isEqualTo(3);
    assertThat(err.toString()).startsWith("lifeboat: LB-005: ").hasLineCount(1);
  }

  @Test
  void startFailureNamesItsCause() {
    Messages english = Messages.strict(Language.ENGLISH);
    Throwable any = new IllegalStateException("No toolkit found");
    assertThat(english.format(StartFailure.explain(any, "Windows 11 aarch64", List.of())))
        .contains("JDK 25 for x64");
    assertThat(english.format(StartFailure.explain(any, "Linux amd64", List.of("libgtk-3.so.0"))))
        .contains("libgtk-3.so.0");
    assertThat(english.format(StartFailure.explain(any, "Windows 11 amd64", List.of())))
        .contains("No toolkit found", "lifeboat doctor");
    assertThat(english.format(StartFailure.explain(new TimeoutException(), "Linux", List.of())))
        .contains("does not respond");
  }

  private LifeboatCommand command(ToIntFunction<ConsoleOptions> opener) {
    return new LifeboatCommand(
        opener,
        config -> {
          throw new AssertionError("no cluster is needed");
        },
        RunLimits.DEFAULT,
        terminal);
  }
}
