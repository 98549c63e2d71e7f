package io.lifeboat.console.application.recording.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientHistoriesTest {

  private static ClientHistory parse(String text) throws HistoryFormatException {
    return HistoryFile.parse(
        text.getBytes(StandardCharsets.UTF_8), new HistoryOptions(null, false));
  }

  private static Verdict verdict(String text) throws HistoryFormatException {
    return CheckedHistory.of("h", parse(text)).result().verdict();
  }

  private static Verdict verdict(String text, HistoryOptions options)
      throws HistoryFormatException {
    ClientHistory history = HistoryFile.parse(text.getBytes(StandardCharsets.UTF_8), options);
    return CheckedHistory.of("h", history).result().verdict();
  }

  @Test
  void failedCasProvesNothingUnlessStrict() throws HistoryFormatException {
    String history =
        """
        0 :invoke :write 1
        0 :ok :write 1
        1 :invoke :cas [1 2]
        1 :fail :cas [1 2]
        """;
    HistoryOptions strict = new HistoryOptions(null, true);

    assertThat(verdict(history)).isEqualTo(Verdict.HOLDS);
    assertThat(verdict(history, strict)).isEqualTo(Verdict.BROKEN);
    assertThat(verdict(history.strip() + " ; can't \"connect }", strict)).isEqualTo(Verdict.HOLDS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "4|\"4\"|BROKEN",
        "\"4\"|\"4\"|HOLDS",
        ":a|\":a\"|BROKEN",
        "[1 2 3]|[\"1 2\" 3]|BROKEN",
        "{:a 1 :b 2}|{:b 2, :a 1}|HOLDS",
        "#{1 2}|#{2 1}|HOLDS",
      })
  void valueComparisonIsTypeSensitive(String written, String read, Verdict expected)
      throws HistoryFormatException {
    String history =
        "0 :invoke :write %s\n0 :ok :write %s\n1 :invoke :read nil\n1 :ok :read %s\n"
            .formatted(written, written, read);

    assertThat(verdict(history)).isEqualTo(expected);
  }

  @Test
  void distinguishesStringKeyFromNumericKey() throws HistoryFormatException {
    assertThat(
            verdict(
                """
                0 :invoke :write [0 4]
                0 :ok :write [0 4]
                1 :invoke :read ["0" nil]
                1 :ok :read ["0" nil]
                """))
        .isEqualTo(Verdict.HOLDS);
  }

  @Test
  void initialValueIsReadBeforeFirstWrite() throws HistoryFormatException {
    String history = "0 :invoke :read nil\n0 :ok :read 0\n";

    assertThat(verdict(history)).isEqualTo(Verdict.BROKEN);
    assertThat(verdict(history, new HistoryOptions("0", false))).isEqualTo(Verdict.HOLDS);
    assertThat(verdict(history, new HistoryOptions("1", false))).isEqualTo(Verdict.BROKEN);
    assertThat(verdict(history.replace("read 0", "read \"a b\""), new HistoryOptions("a b", false)))
        .isEqualTo(Verdict.HOLDS);
  }

  @Test
  void jsonAndEdnParseToSameOperations() throws HistoryFormatException {
    String lines =
        """
        {"process":0,"type":"invoke","f":"cas","value":[null,1]}
        {"process":"nemesis","type":"info","f":"start","value":{"n1":["n2"]}}
        {"process":0,"type":"ok","f":"cas","value":[null,1],"error":null}
        """;
    List<ClientOperation> expected =
        parse("0 :invoke :cas [nil 1]\n:nemesis :info :start\n0 :ok :cas [nil 1]").operations();

    assertThat(parse(lines).operations()).hasSize(1).isEqualTo(expected);
    assertThat(parse("\ufeff[" + lines.strip().replace("\n", ",\r\n") + "]").operations())
        .isEqualTo(expected);
  }

  @Test
  void extractsOnlyOperationsFromFullLog() throws HistoryFormatException {
    String log =
        """
        [main] INFO jepsen.core: Running test:
        {:name "sample", :generator {:type :invoke :f :read}
         :db #object[example.Db "0x1" "example.Db@1"]}
        lein run test -w lin-kv
        09:00:01\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t[0 3]
        09:00:01\tINFO\t[jepsen nemesis] jepsen.util: :nemesis\t:invoke\t:start\t#<Cut "n1>
        09:00:01\tINFO\t[jepsen worker 0] jepsen.util: 0\t:fail\t:write\t[0 3]\t[:abort no; later)
        09:00:02\tINFO\t[jepsen test runner] jepsen.core: {:valid? false,
         :op {:process 1, :type :ok, :f :read, :value 3}
         :last-op {:process 0 :type :ok :f :write :value 3}}

        Analysis invalid!
        """;

    assertThat(parse(log).operations())
        .extracting(ClientOperation::ending)
        .containsExactly(OperationEnding.FAILED);
    assertThatThrownBy(() -> parse(log + log)).hasMessageContaining("second-test at line 13");
  }

  @Test
  void parsesAllEdnMapNotations() throws HistoryFormatException {
    String plain =
        """
        ; a comment
        {:process 0, :type :invoke, :f :write, :value 1, :index 0, :time 1000000}

        {:process 0 :type :ok :f :write :value 1 :index 1 :time 2000000}
        {:process 1, :type :invoke, :f :read, :value nil, :index 2, :time 3000000}
        {:process 1, :type :ok, :f :read, :value 1, :index 3, :time 4000000}
        """;
    List<ClientOperation> expected = parse(plain).operations();
    assertThat(expected).hasSize(2);
    assertThat(expected.getLast().result()).isEqualTo("1");
    assertThat(expected.getFirst().calledMicros()).isEqualTo(1000);
    assertThat(parse("\ufeff" + plain.replace("\n", "\r\n")).operations()).isEqualTo(expected);
    assertThat(parse("[" + plain + "]").operations()).as("one vector").isEqualTo(expected);
    assertThat(parse(plain.replace(", ", "\t")).operations()).as("tabs").isEqualTo(expected);
    assertThat(parse(plain.replace(":read", ":r").replace(":write", ":w")).operations())
        .as("short names")
        .isEqualTo(expected);
    assertThat(parse(plain.replace("{:process", "#:jepsen.op{:process")).operations())
        .as("namespaced maps")
        .isEqualTo(expected);
    assertThat(parse(plain.replace("{:process", "#jepsen.history.Op{:process")).operations())
        .as("records")
        .isEqualTo(expected);
  }

  @Test
  void parsesKeyEmbeddedInValue() throws HistoryFormatException {
    List<ClientOperation> operations =
        HistoryFile.parse(
                """
                {:process 0, :type :invoke, :f :write, :value [:x 1]}
                {:process 0, :type :ok, :f :write, :value [:x 1]}
                {:process 1, :type :invoke, :f :cas, :value [:x [1 2]]}
                {:process 1, :type :fail, :f :cas, :value [:x [1 2]], :error :unavailable}
                {:process 2, :type :invoke, :f :cas, :value [:y [nil 2]]}
                {:process 2, :type :fail, :f :cas, :value [:y [nil 2]]}
                {:process 1, :type :invoke, :f :read, :value [:x nil]}
                {:process 1, :type :ok, :f :read, :value [:x 1]}
                """
                    .getBytes(StandardCharsets.UTF_8),
                new HistoryOptions(null, true))
            .operations();
    assertThat(operations).extracting(ClientOperation::key).containsExactly(":x", ":y", ":x");
    assertThat(operations.get(1).ending()).isEqualTo(OperationEnding.FAILED);
    assertThat(operations.get(1).argument()).isEqualTo("2");
    assertThat(operations.getLast().result()).isEqualTo("1");
  }

  @Test
  void indeterminateOperationMayHaveTakenEffect() throws HistoryFormatException {
    String lost =
        """
        2026-12-24 10:00:00 INFO  jepsen.core - Running test
        INFO  jepsen.util - 0 :invoke :write 7
        INFO  jepsen.util - :nemesis :info :start "Cut off {:n1 #{:n2}}"
        INFO  jepsen.util - 0 :info :write :timed-out
        INFO  jepsen.util - :nemesis :info :stop "fully connected"
        INFO  jepsen.util - 1 :invoke :read nil
        INFO  jepsen.util - 1 :ok :read 7
        INFO  jepsen.util - 2 :invoke :read nil
        """;
    assertThat(verdict(lost)).isEqualTo(Verdict.HOLDS);
    assertThat(verdict(lost.replace(":info :write :timed-out", ":fail :write :timed-out")))
        .isEqualTo(Verdict.HOLDS);
    assertThat(verdict(lost.replace(":info :write :timed-out", ":fail :write 7")))
        .isEqualTo(Verdict.BROKEN);
    ClientHistory history = parse(lost);
    assertThat(history.faults()).containsExactly(new ClientHistory.FaultBand("start", 2, 4L));
    assertThat(history.operations().getFirst().ending()).isEqualTo(OperationEnding.NOT_KNOWN);
  }

  @Test
  void decodesStringEscapes() throws HistoryFormatException {
    ClientOperation append =
        parse("{:process 0 :type :invoke :f :append :key \"a\\\"b\" :value \"x\\n\\u0041\"}")
            .operations()
            .getFirst();
    assertThat(append.action()).isEqualTo(ClientAction.APPEND);
    assertThat(append.key()).isEqualTo("a\"b");
    assertThat(append.argument()).isEqualTo("x\nA");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{:process 0 :type :ok :f :read :value 1}|1|11|MISTAKE_NOT_CALLED",
        "{:process 0 :type :invoke :f :enqueue :value 1}|1|30|MISTAKE_FUNCTION",
        "{:process 0 :type :maybe :f :read}|1|19|MISTAKE_TYPE",
        "{:process 0 :f :read}|1|1|MISTAKE_FIELD",
        "{:process 0 :type|1|1|MISTAKE_NOT_CLOSED",
        "{:a 1 :b}|1|1|MISTAKE_ODD_MAP",
        "{:a ]|1|5|MISTAKE_UNEXPECTED",
        "{:a \"\\q\"}|1|7|MISTAKE_ESCAPE",
        "nonsense|1|1|MISTAKE_NONE",
        "[{\"process\": 0, oops}]|1|17|MISTAKE_JSON",
        "INFO  jepsen.util - 3 :inv|1|1|MISTAKE_NOT_AN_OPERATION",
        "INFO  jepsen.core - Hello|1|1|MISTAKE_NONE",
        "``|1|1|MISTAKE_NONE",
      })
  void reportsParseErrorWithLineAndColumn(
      String text, long line, int column, LinearizabilityMsg what) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOfSatisfying(
            HistoryFormatException.class,
            e -> {
              assertThat(e.text().key()).isEqualTo(what);
              assertThat(List.of(e.line(), (long) e.column())).containsExactly(line, (long) column);
            });
  }

  @Test
  void rejectsOverlappingInvokesInvalidUtf8AndDeepNesting() {
    assertThatThrownBy(() ->
            parse("{:process 0 :type :invoke :f :read}\n\n  {:process 0 :type :invoke :f :read}"))
        .hasMessageContaining("line 3, column 13");
    assertThatThrownBy(() ->
            HistoryFile.parse(
                new byte[] {'{', '\n', ':', (byte) 0xff}, new HistoryOptions(null, false)))
        .hasMessageContaining("line 2, column 2");
    assertThatThrownBy(() -> parse("[".repeat(100_000))).hasMessageContaining("deep");
    assertThatThrownBy(() -> parse("{" + "#_".repeat(100_000))).hasMessageContaining("deep");
  }

  @Test
  void diagramShowsOrderCulpritAndFaults() throws HistoryFormatException {
    String text =
        """
        0 :invoke :write 17
        0 :ok :write 17
        :nemesis :info :partition nil
        1 :invoke :write 18
        1 :ok :write 18
        :nemesis :info :heal nil
        2 :invoke :read nil
        2 :ok :read 17
        """;
    CheckedHistory judged = CheckedHistory.of("<b>h</b>", parse(text));
    Messages english = Messages.of(Language.ENGLISH);
    ConflictLayout layout =
        ConflictLayout.of(
            Objects.requireNonNull(judged.result().conflict()),
            judged.history().faults(),
            judged.formatter(),
            english);
    assertThat(String.join("\n", ConflictText.lines(layout, english)))
        .isEqualTo(
            """
            client 0  ├1: write 17─┤
            client 1                 ├2: write 18─┤
            client 2                                ├✗ read 17─┤
            Faults                  ├partition─────┤
                      event 1      event 2        event 5      event 8\
            """);
    String page = LinearizabilityPage.of(List.of(judged), english);
    assertThat(page)
        .contains(
            "client 2’s read at event 7 returned 17, but 18 had been acknowledged at event 5.")
        .contains("&lt;b&gt;h&lt;/b&gt;")
        .doesNotContain("<b>h")
        .doesNotContain("http://", "https://", "<script");
    assertThat(LinearizabilityPage.of(List.of(judged), Messages.of(Language.CHINESE)))
        .contains("客户端 2 在事件 7 的读取返回 17");
  }

  @Test
  void toleratesEditorEncodingsAndLineEndings(@TempDir Path folder)
      throws IOException, HistoryFormatException {
    String log =
        "INFO starts\nINFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.util - 0 :ok :read 1\n";
    assertThat(verdict(log.replace('\n', '\r'))).isEqualTo(Verdict.BROKEN);
    String recording = "{\"startedAt\": \"2026-04-01T12:00:00Z\", \"lifeboatHistory\": 1}\r\n";
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Path file = Files.writeString(folder.resolve("h"), "\ufeff" + log, charset);
      assertThat(HistoryFile.read(file, new HistoryOptions(null, false)).operations())
          .isEqualTo(parse(log).operations());
    }
    Path file = Files.writeString(folder.resolve("h"), "\ufeff" + recording);
    assertThat(HistoryFile.read(file, new HistoryOptions(null, false)).operations()).isEmpty();
    Files.writeString(file, "\ufeff" + recording, StandardCharsets.UTF_16LE);
    assertThatThrownBy(() -> HistoryFile.read(file, new HistoryOptions(null, false)))
        .isInstanceOf(HistoryFormatException.class)
        .hasMessageContaining("line 1, column 1");
  }
}
