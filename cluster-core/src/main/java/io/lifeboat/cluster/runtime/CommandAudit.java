package io.lifeboat.cluster.runtime;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.security.AuditFile;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes commands and their outcomes to the audit log from the moment the tolerance level is set to
 * high until the run ends. A command is carried out only after its line is on disk. When the queue
 * is full, the caller waits, so no line is dropped.
 */
final class CommandAudit {
  private static final Logger LOG = LoggerFactory.getLogger(CommandAudit.class);
  private static final int MAX_WAITING = 4_096;
  private static final long CLOSE_SECONDS = 10;
  private static final Duration ROOM_POLL = Duration.ofMillis(1);
  private final Access access;
  private final Supplier<Optional<Path>> dataRoot;
  private final Semaphore room = new Semaphore(MAX_WAITING);
  private final SerialExecutor thread;
  private volatile boolean enabled;
  private @Nullable AuditFile file;

  CommandAudit(ClusterConfig config, Environment environment, Supplier<Optional<Path>> dataRoot) {
    this.thread = environment.newExecutor("audit");
    this.access = config.access();
    this.dataRoot = dataRoot;
    this.enabled = config.tolerance().isSecure();
  }

  /** Audits a command around its execution. */
  CompletionStage<Outcome> runAudited(
      CommandId id, Command command, Actor actor, Supplier<CompletionStage<Outcome>> execution) {
    if (command instanceof SwitchCommand.SetTolerance set && set.level().isSecure()) {
      enabled = true;
    }
    if (!enabled || thread.isShutdown()) {
      return execution.get();
    }
    while (!room.tryAcquire()) {
      thread
          .environment()
          .join(thread.environment().completeOnTimeout(new CompletableFuture<>(), null, ROOM_POLL));
    }
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    result.whenComplete((outcome, error) -> room.release());
    runAsync(() -> {
      try {
        append("requested", requestFields(id, command, actor));
      } catch (IOException e) {
        result.complete(
            new Outcome.Fail(FailReason.UNSAFE, Explanation.AUDIT_FAILED.of(Outcomes.reasonOf(e))));
        return;
      }
      execution
          .get()
          .thenAccept(outcome -> {
            runAsync(() -> {
              logOutcome(id, outcome);
              result.complete(outcome);
            });
          });
    });
    return result;
  }

  private void runAsync(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException closing) {
      task.run();
    }
  }

  private Map<String, Object> requestFields(CommandId id, Command command, Actor actor) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", id);
    fields.put("by", actor);
    fields.put("role", access.roleOf(actor));
    if (actor == Actor.OPERATOR && access.name() != null) {
      fields.put("name", access.name());
    }
    fields.put("command", command.getClass().getAnnotation(JsonTypeName.class).value());
    fields.put("arguments", arguments(command));
    return fields;
  }

  /** Includes only nodes, numbers and fixed words, because user input may hold secrets or names. */
  private static Map<String, Object> arguments(Command command) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    for (RecordComponent component : command.getClass().getRecordComponents()) {
      try {
        Object value = component.getAccessor().invoke(command);
        if (value != null && isSafeToLog(value)) {
          arguments.put(component.getName(), value);
        }
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("commands are public records", e);
      }
    }
    return arguments;
  }

  private static boolean isSafeToLog(Object value) {
    return switch (value) {
      case NodeId _, Link _, Number _, Boolean _, Enum<?> _, WorkloadSettings _, LinkEffect _ ->
          true;
      case Collection<?> several -> several.stream().allMatch(CommandAudit::isSafeToLog);
      default -> false;
    };
  }

  private void logOutcome(CommandId id, Outcome outcome) {
    Map<String, Object> fields = new TreeMap<>(Map.of("id", id));
    fields.putAll(
        switch (outcome) {
          case Outcome.Ok _ -> Map.of("outcome", "ok");
          case Outcome.Fail fail ->
              ImmutableMap.of("outcome", "failed", "reason", fail.reason().name());
          case Outcome.Info _ -> Map.of("outcome", "not known");
        });
    try {
      append("completed", fields);
    } catch (IOException e) {
      LOG.error("The audit log has no outcome of {}", id, e);
    }
  }

  private synchronized void append(String event, Map<String, Object> fields) throws IOException {
    if (file == null) {
      file =
          new AuditFile(
              Optional.ofNullable(access.auditFolder())
                  .or(() -> dataRoot.get().map(root -> root.resolve("audit")))
                  .orElseThrow(
                      () -> new ExplainedIOException(Explanation.CLUSTER_NOT_RUNNING.of())));
    }
    file.append(event, fields);
  }

  void close() {
    thread.shutdown();
    // An interrupt would close the file before it is signed.
    boolean interrupted = Thread.interrupted();
    try {
      if (thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS) && file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.error("The audit log is not signed", e);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
