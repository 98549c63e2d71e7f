package io.lifeboat.console.application.http;

import static io.lifeboat.cluster.model.RequestPriority.CRITICAL;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.console.application.terminal.TerminalClient;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.terminal.TerminalRequest;
import io.lifeboat.console.application.text.Language;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which users store and read keys. Each method repeats until it has a certain answer.
 */
enum Entrance {
  HTTP {
    @Override
    @Nullable Boolean tryPut(Console console, String key, String value) throws Exception {
      return accepted(request(console, key).PUT(HttpRequest.BodyPublishers.ofString(value)));
    }

    @Override
    @Nullable Answer tryGet(Console console, String key) throws Exception {
      HttpResponse<String> response = send(request(console, key));
      return switch (response.statusCode()) {
        case 200 -> new Answer(response.body());
        case 404, 413 -> new Answer(null);
        default -> null;
      };
    }
  },
  CONDITIONAL_HTTP {
    @Override
    @Nullable Boolean tryPut(Console console, String key, String value) throws Exception {
      return accepted(
          request(console, key)
              .header("If-None-Match", "*")
              .PUT(HttpRequest.BodyPublishers.ofString(value)));
    }

    @Override
    @Nullable Answer tryGet(Console console, String key) throws Exception {
      return HTTP.tryGet(console, key);
    }
  },
  TERMINAL {
    @Override
    @Nullable Boolean tryPut(Console console, String key, String value) throws Exception {
      TerminalReply reply = ask(console, "client-write", "key=" + key, "value=" + value);
      boolean isBeyondLimit = reply.notes().toString().matches("(?s).*(1,024|at most).*");
      return reply.result() == Result.DONE ? Boolean.TRUE : isBeyondLimit ? Boolean.FALSE : null;
    }

    @Override
    @Nullable Answer tryGet(Console console, String key) throws Exception {
      TerminalReply reply = ask(console, "client-read", "key=" + key);
      return switch (reply.result()) {
        case VALUE -> new Answer(reply.output());
        case NO_SUCH_KEY, MISTAKE -> new Answer(null);
        default -> null;
      };
    }
  },
  /** As the window, a scenario and a Java program do it. */
  COMMAND {
    @Override
    @Nullable Boolean tryPut(Console console, String key, String value) {
      return switch (console.outcomeOf(new OperatorCommand.ClientWrite(key, value, CRITICAL))) {
        case Outcome.Ok _ -> true;
        case Outcome.Fail fail when fail.reason() == FailReason.BAD_ARGUMENT -> false;
        default -> null;
      };
    }

    @Override
    @Nullable Answer tryGet(Console console, String key) {
      ReadAnswer answer =
          ReadAnswer.of(console.outcomeOf(new OperatorCommand.ClientRead(key, null)));
      return answer == null ? null : new Answer(answer.value());
    }
  };

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

  /** A cluster with its HTTP port, and the folder of its socket. */
  record Console(ServedCluster served, Path home) {
    Outcome outcomeOf(Command command) {
      return served.cluster.submit(command).outcome().toCompletableFuture().join();
    }
  }

  record Answer(@Nullable String value) {}

  abstract @Nullable Boolean tryPut(Console console, String key, String value) throws Exception;

  abstract @Nullable Answer tryGet(Console console, String key) throws Exception;

  /** False if it is refused for its size. */
  boolean put(Console console, String key, String value) {
    return untilCertain(() -> tryPut(console, key, value));
  }

  @Nullable String get(Console console, String key) {
    return untilCertain(() -> tryGet(console, key)).value();
  }

  private static <T> T untilCertain(Callable<@Nullable T> attempt) {
    return Awaitility.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .until(attempt, Objects::nonNull);
  }

  private static HttpRequest.Builder request(Console console, String key) {
    String path = URLEncoder.encode(key, UTF_8).replace("+", "%20");
    return HttpRequest.newBuilder(URI.create(console.served.url() + "/kv/" + path));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Each key is written once, so 412 follows an attempt whose answer was lost. */
  private static @Nullable Boolean accepted(HttpRequest.Builder request) throws Exception {
    return switch (send(request).statusCode()) {
      case 204, 412 -> true;
      case 413 -> false;
      default -> null;
    };
  }

  private static TerminalReply ask(Console console, String... words) throws IOException {
    TerminalRequest request =
        new TerminalRequest(
            TerminalRequest.Kind.STEP, Language.ENGLISH, Path.of(""), List.of(words));
    return TerminalClient.ask(console.home, null, request).orElseThrow();
  }
}
