package io.lifeboat.console.application.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.terminal.TerminalRequest.Kind;
import io.lifeboat.console.application.text.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class TerminalSocketTest {
  @TempDir Path data;

  private TerminalSocket open(String engine) throws IOException {
    return new TerminalSocket(
        data, engine, request -> new TerminalReply(Result.DONE, engine, request.words()));
  }

  private Optional<TerminalReply> ask(@Nullable EngineKind engine, String... words)
      throws IOException {
    return TerminalClient.ask(
        data, engine, new TerminalRequest(Kind.STEP, Language.ENGLISH, data, List.of(words)));
  }

  @Test
  void newestConsoleOfWantedEngineAnswersAndIsNamed() throws IOException {
    try (var _ = open("etcd");
        var _ = open("atomix")) {
      TerminalReply newest = ask(null).orElseThrow();
      assertThat(newest.output()).isEqualTo("atomix");
      assertThat(newest.notes()).singleElement().asString().contains("2 consoles", "atomix");
      assertThat(ask(EngineKind.ETCD)).contains(TerminalReply.done("etcd"));
      assertThat(ask(EngineKind.PAXOS)).isEmpty();
    }
    assertThat(ask(null)).isEmpty();
  }

  @Test
  void onlyConsoleOfNamedProcessAnswersWithoutNote() throws IOException {
    try (var _ = open("atomix");
        var _ = open("etcd");
        var _ = new SocketFile(data.resolve("consoles/99999999999999-1-paxos"))) {
      assertThat(askProcess(String.valueOf(ProcessHandle.current().pid())))
          .contains(TerminalReply.done("etcd"));
      assertThat(askProcess("999999999")).isEmpty();
      assertThat(askProcess("mistyped")).isEmpty();
    }
  }

  private Optional<TerminalReply> askProcess(String process) throws IOException {
    return TerminalClient.ask(
        data,
        null,
        new TerminalRequest(Kind.STATUS, Language.ENGLISH, data, List.of()),
        Map.of(TerminalClient.CONSOLE_VARIABLE, process));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no way round the limit")
  void longPathIsReached() throws IOException {
    data = data.resolve("long".repeat(40));
    try (var _ = open("atomix")) {
      assertThat(ask(null)).contains(TerminalReply.done("atomix"));
    }
  }

  @Test
  void anyWordsPassThrough() throws IOException {
    String[] words = {"a b+%", "\n\0\033价格", ""};
    try (var _ = open("atomix")) {
      assertThat(ask(null, words).orElseThrow().notes()).containsExactly(words);
    }
  }

  @Test
  void fileOfKilledConsoleIsSkippedAndRemoved() throws IOException {
    try (var _ = open("atomix")) {
      Path left = Files.createFile(data.resolve("consoles/99999999999999-999999999-paxos"));
      assertThat(ask(null)).contains(TerminalReply.done("atomix"));
      open("paxos").close();
      assertThat(left).doesNotExist();
    }
  }

  @Test
  void suspendedConsoleIsNotPassedOver() throws IOException {
    try (var _ = open("atomix");
        var _ = new SocketFile(ConsoleAddress.next(data, "paxos"))) {
      TerminalReply reply = ask(null).orElseThrow();
      assertThat(reply.result()).isEqualTo(Result.NOT_KNOWN);
      assertThat(reply.notes().getFirst()).contains("nothing was sent");
    }
  }

  @Test
  void consoleThatEndsMidCommandLeavesOutcomeNotKnown() throws IOException {
    Function<TerminalRequest, TerminalReply> closesSocket =
        _ -> {
          Thread.currentThread().interrupt();
          return TerminalReply.done("");
        };
    try (var _ = new TerminalSocket(data, "atomix", closesSocket)) {
      TerminalReply reply = ask(null).orElseThrow();
      assertThat(reply.result()).isEqualTo(Result.NOT_KNOWN);
      assertThat(reply.notes().getFirst()).contains("before it answered");
    }
  }

  @Test
  void joinedExerciseShieldsOlderConsole() throws IOException {
    try (var _ = open("atomix");
        var _ = TerminalSocket.ofJoinedExercise(data)) {
      assertThat(ask(null).orElseThrow().result()).isEqualTo(Result.REFUSED);
    }
  }
}
