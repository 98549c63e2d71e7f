package io.lifeboat.console.application.training.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.text.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import tools.jackson.databind.JsonNode;

/** One tab of a headless Chromium without a network, driven through its DevTools pipe. */
final class Chromium implements AutoCloseable {
  /** The pipe is the descriptors 3 and 4. The sandbox does not start as root or in a container. */
  private static final String START =
      "exec chromium --headless --no-sandbox --disable-gpu --disable-dev-shm-usage"
          + " --disable-background-networking --host-resolver-rules='MAP * ~NOTFOUND'"
          + " --window-size=1280,720 --remote-debugging-pipe --user-data-dir=\"$HOME\""
          + " 3<&0 4>&1 >/dev/null 2>&1";

  private final Process process;
  private final Scanner answers;
  private final String session;
  private int lastId;

  Chromium(Path home) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", START);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("HOME", home.toString());
    process = builder.start();
    answers = new Scanner(process.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\0");
    JsonNode tab = send(Map.of(), "Target.createTarget", Map.of("url", "about:blank"));
    session =
        send(
                Map.of(),
                "Target.attachToTarget",
                Map.of("targetId", tab.path("targetId").asString(), "flatten", true))
            .path("sessionId")
            .asString();
    call("Network.enable", Map.of());
    call(
        "Network.emulateNetworkConditions",
        Map.of("offline", true, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  JsonNode call(String method, Map<String, ?> parameters) throws IOException {
    return send(Map.of("sessionId", session), method, parameters);
  }

  private JsonNode send(Map<String, String> to, String method, Map<String, ?> parameters)
      throws IOException {
    Map<String, Object> request = new HashMap<>(to);
    request.putAll(Map.of("id", ++lastId, "method", method, "params", parameters));
    process.getOutputStream().write(JsonMappers.ONE_LINE.writeValueAsBytes(request));
    process.getOutputStream().write(0);
    process.getOutputStream().flush();
    JsonNode answer;
    do {
      answer = JsonMappers.tree(answers.next());
    } while (answer.path("id").asInt(0) != lastId);
    assertThat(answer.has("error")).as("%s: %s", method, answer.path("error")).isFalse();
    return answer.path("result");
  }

  /** The value of a JavaScript expression as text; empty if it throws. */
  String evaluate(String expression) throws IOException {
    return call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true))
        .path("result")
        .path("value")
        .asString("");
  }

  void press(String key) throws IOException {
    for (String type : List.of("keyDown", "keyUp")) {
      call("Input.dispatchKeyEvent", Map.of("type", type, "key", key));
    }
  }

  void click() throws IOException {
    for (String type : List.of("mousePressed", "mouseReleased")) {
      call(
          "Input.dispatchMouseEvent",
          Map.of("type", type, "x", 300, "y", 100, "button", "left", "clickCount", 1));
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> all = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    all.forEach(ProcessHandle::destroyForcibly);
    answers.close();
  }
}
