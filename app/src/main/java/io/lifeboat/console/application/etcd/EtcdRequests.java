package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** What {@code lifeboat env} and {@code lifeboat member} exchange with a console. */
public final class EtcdRequests {
  private static final Logger log = LoggerFactory.getLogger(EtcdRequests.class);
  private static final JsonMapper MAPPER = FactJson.with();

  record Request(@Nullable Command command) {}

  /**
   * The console's answer to a request.
   *
   * @param environment null while the cluster has not reported it
   * @param outcome null without a command
   */
  public record Answer(@Nullable EtcdEnvironment environment, @Nullable Outcome outcome) {}

  private EtcdRequests() {}

  /** Without a command, the request asks only for the environment. */
  public static String request(@Nullable Command command) {
    return MAPPER.writeValueAsString(new Request(command));
  }

  /** Empty if the text is no answer. */
  public static Optional<Answer> parseAnswer(String text) {
    return parse(text, Answer.class);
  }

  static String answer(String text, ConsoleState state, Function<Command, Outcome> submit) {
    return parse(text, Request.class)
        .map(request ->
            new Answer(
                EtcdEnvironment.of(state).orElse(null), outcomeOf(request.command(), submit)))
        .map(MAPPER::writeValueAsString)
        .orElse("");
  }

  private static @Nullable Outcome outcomeOf(
      @Nullable Command command, Function<Command, Outcome> submit) {
    if (command == null) {
      return null;
    }
    return command instanceof OperatorCommand.StartWithFlags
            || command instanceof OperatorCommand.StopNode
            || command instanceof NemesisCommand.KillNode
        ? submit.apply(command)
        : new Outcome.Fail(FailReason.NOT_ALLOWED, Explanation.NEEDS_INSTRUCTOR.of());
  }

  private static <T> Optional<T> parse(String text, Class<T> type) {
    try {
      return Optional.ofNullable(MAPPER.readValue(text, type));
    } catch (JacksonException e) {
      log.trace("Not a {}", type.getSimpleName(), e);
      return Optional.empty();
    }
  }
}
