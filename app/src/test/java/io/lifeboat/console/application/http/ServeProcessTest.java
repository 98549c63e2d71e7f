package io.lifeboat.console.application.http;

import static io.lifeboat.console.application.http.ServedCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.Launcher;
import io.lifeboat.console.cli.CommandRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code lifeboat serve} without JavaFX. The JDK's limits are per process, so they are tested here.
 */
@Tag("integration")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class ServeProcessTest {
  static final String HALF_A_BODY =
      "PUT /kv/half HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n1";

  @TempDir Path home;
  private final List<Socket> clients = new ArrayList<>();
  private Process serve;
  private String curlLine;
  private int port;

  private ProcessBuilder lifeboat(List<String> properties, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(properties);
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-Duser.home=" + home, Launcher.class.getName()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    builder
        .environment()
        .put(
            "CLASSPATH",
            Pattern.compile(":")
                .splitAsStream(System.getProperty("java.class.path"))
                .filter(entry -> !entry.contains("openjfx"))
                .collect(Collectors.joining(":")));
    return builder;
  }

  private void start(List<String> properties, String... options) throws Exception {
    Programs.assumeInstalled("curl");
    ProcessBuilder builder = lifeboat(properties, "serve", "--nodes=1", "--http=0");
    builder.command().addAll(List.of(options));
    serve = builder.redirectOutput(home.resolve("out").toFile()).start();
    await("the start", () -> output().contains("Ctrl+C") || !serve.isAlive());
    Matcher line = Pattern.compile("curl(?:\\.exe)? .*:(\\d+)/kv.*").matcher(output());
    assertThat(line.find()).as(output()).isTrue();
    curlLine = line.group();
    port = Integer.parseInt(line.group(1));
    awaitWrite();
  }

  private void awaitWrite() {
    await(curlLine, () -> Programs.curl(curlLine).status() == 204);
  }

  private String output() throws IOException {
    return Files.readString(home.resolve("out"));
  }

  private Socket stall(String sent) throws IOException {
    Socket client = new Socket(HttpGateway.HOST, port);
    clients.add(client);
    client.setSoTimeout(120_000);
    client.getOutputStream().write(sent.getBytes(UTF_8));
    return client;
  }

  @AfterEach
  void end() throws Exception {
    for (Socket client : clients) {
      client.close();
    }
    if (serve != null) {
      serve.destroy();
      serve.waitFor();
    }
  }

  @Test
  void signalClosesRecordingAndSignsAuditLog() throws Exception {
    start(List.of(), "--tolerance=high", "--lang=zh");
    Process get = lifeboat(List.of(), "get", "hello").start();
    assertThat(new String(get.getInputStream().readAllBytes(), UTF_8)).contains("world");
    stall(HALF_A_BODY);
    // The JVM handles this like Ctrl+C, which the children of a background job ignore.
    serve.destroy();
    serve.waitFor();

    assertThat(output()).hasLineCount(3).contains("集群已停止");
    String recording = output().substring(output().indexOf(home.toString())).strip();
    assertThat(CommandRun.of("report", recording).code()).isZero();
    try (Stream<Path> files = Files.walk(home)) {
      assertThat(files.map(Path::toString).filter(file -> file.matches(".*/audit/.*\\.jsonl")))
          .singleElement()
          .satisfies(log -> assertThat(CommandRun.of("audit", "verify", log).code()).isZero());
    }
  }

  @Test
  void unrecordedRunAddsNoRecordingAndKeepsEarlierOnes() throws Exception {
    Path data = home.resolve("data");
    Path history = Files.createDirectories(data.resolve("history"));
    Files.writeString(data.resolve("lifeboat-cluster.properties"), "nodes=1\n");
    List<Path> earlier = new ArrayList<>();
    for (int day = 10; day < 22; day++) {
      earlier.add(
          Files.writeString(
              history.resolve("run-202601" + day + "-000000-000.jsonl"),
              "{\"fact\":{\"kind\":\"tolerance-changed\",\"level\":\"LOW\"}}\n"));
    }

    start(List.of(), "--no-recording", "--data=" + data);
    serve.destroy();
    serve.waitFor();

    try (Stream<Path> files = Files.walk(home)) {
      assertThat(files.filter(file -> file.toString().matches(".*\\.(jsonl|lifeboat)")))
          .containsExactlyInAnyOrderElementsOf(earlier);
    }
    assertThat(data.resolve("lifeboat-cluster.properties"))
        .as("an old directory has its level only in a recording")
        .content()
        .contains("tolerance=low");
  }

  @Test
  void stalledClientsBlockNoOtherUpToLimit() throws Exception {
    // Without time limits, a write can only succeed while the others still stall.
    start(List.of("-Dsun.net.httpserver.maxReqTime=-1", "-Dsun.net.httpserver.maxRspTime=-1"));
    stall("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(600));
    while (clients.size() < HttpGateway.MAX_CONNECTIONS / 2) {
      stall("GET /hea");
      stall(HALF_A_BODY);
    }
    awaitWrite();

    while (clients.size() <= HttpGateway.MAX_CONNECTIONS) {
      stall(HALF_A_BODY);
    }
    assertThat(Programs.curl(curlLine).status()).isZero();
    for (Socket client : clients) {
      client.close();
    }
    awaitWrite();
  }

  @Test
  void allConnectionsStayUsableWhenIdle() throws Exception {
    start(List.of());
    while (clients.size() < HttpGateway.MAX_CONNECTIONS) {
      assertIsAnswered(stall(""));
    }
    for (Socket client : clients) {
      assertIsAnswered(client);
    }
  }

  private static void assertIsAnswered(Socket client) throws IOException {
    client.getOutputStream().write("HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
    BufferedReader reply =
        new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
    assertThat(reply.lines().takeWhile(line -> !line.isEmpty()).toList())
        .contains("HTTP/1.1 404 Not Found");
  }

  @Test
  @Tag("slow")
  void stalledClientsAndLongHeadersAreDisconnected() throws Exception {
    start(List.of());
    assertThat(Programs.curl(curlLine + " -H Long:" + "x".repeat(20_000)).status()).isZero();
    for (Socket client : List.of(stall(""), stall("GET /hea"), stall(HALF_A_BODY))) {
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
    }
    awaitWrite();
  }
}
