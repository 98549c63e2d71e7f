package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.policy.PolicyFiles;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns words such as "kill leader durationMs=3000" into a scenario's step, which the scenario's
 * parser then reads. A word without a name fills the next field.
 */
public final class TypedStep {
  private static final Located.Place PLACE = new Located.Place(1, 1);
  private static final Set<String> NEED_SCENARIO = Set.of("revert", "await-recovery");
  private static final Set<String> USE_KEYS = Set.of("client-write", "client-read", "local-read");
  private static final Pattern NAMED = Pattern.compile("([A-Za-z][\\w-]*)=(.*)", Pattern.DOTALL);
  private static final String TARGET = "target";
  private static final String GROUPS = "groups";
  private static final long MAX_DURATION_MS = Duration.ofHours(1).toMillis();

  private TypedStep() {}

  /** The steps that stand alone. */
  public static List<String> names() {
    return StepKinds.names().stream()
        .filter(name -> !NEED_SCENARIO.contains(name))
        .sorted()
        .toList();
  }

  static StepAction parse(List<String> words, Path directory, ConsoleState state, KeyLimits limits)
      throws MistakeException {
    // A scenario names the step of a fault, and a terminal its id.
    if (words.size() == 2 && String.join(" ", words).matches("revert f\\d+")) {
      return new StepAction.Fixed(new NemesisCommand.RevertFault(words.getLast()));
    }
    String name = findName(words.isEmpty() ? "" : words.getFirst());
    Map<String, String> values = assign(name, words.subList(1, words.size()), state.system());
    if (name.equals(CommandKind.HEAL_ALL.word()) && values.isEmpty()) {
      // The parser would give "scenario" as the reason.
      return new StepAction.Fixed(new NemesisCommand.HealAll(""));
    }
    if (name.equals(CommandKind.ACTIVATE_POLICY.word()) && values.containsKey("policy")) {
      PolicySource policy = findPolicy(values.get("policy"), directory, state);
      return new StepAction.Fixed(new SwitchCommand.ActivatePolicy(policy, OperatorName.current()));
    }
    if (USE_KEYS.contains(name) && values.containsKey("key")) {
      // The parser knows only the limits of all clusters, and a preview never reaches this one.
      Optional<Phrase> refusal = limits.refusal(values.get("key"), values.get("value"));
      if (refusal.isPresent()) {
        throw new MistakeException(
            refusal.get().is(Explanation.KEY_LENGTH) ? Result.MISTAKE : Result.REFUSED,
            Text.of(TerminalMsg.BEYOND_LIMITS, Phrases.toText(refusal.get())),
            null);
      }
    }
    // The console has another working directory.
    values.computeIfPresent(
        "backup",
        (_, typed) ->
            new File(directory.toFile(), typed).isDirectory()
                    && !typed.equals(OperatorCommand.LATEST_BACKUP)
                ? directory.resolve(typed).toString()
                : typed);
    try {
      return read(name, values, contextOf(state)).action();
    } catch (BadScenarioException e) {
      throw new MistakeException(Text.of(TerminalMsg.BAD_STEP, Phrases.toText(e.phrase())), e);
    }
  }

  /** A file takes precedence over a shipped policy of the same name. */
  private static PolicySource findPolicy(String typed, Path directory, ConsoleState state)
      throws MistakeException {
    if (typed.equals("previous")) {
      return Optional.ofNullable(state.degradation().policy().previous())
          .orElseThrow(
              () -> new MistakeException(Result.REFUSED, Text.of(TerminalMsg.NO_PREVIOUS), null));
    }
    File file =
        new File(typed).isAbsolute() ? new File(typed) : new File(directory.toFile(), typed);
    if (!file.isFile()) {
      Text unknown =
          Text.of(TerminalMsg.UNKNOWN_POLICY, PlainLine.abbreviate(typed), BuiltInPolicies.NAMES);
      return BuiltInPolicies.find(typed).orElseThrow(() -> new MistakeException(unknown, null));
    }
    try {
      return PolicyFiles.read(file.toPath()).source();
    } catch (RefusedFileException e) {
      throw new MistakeException(e.refusalReason(), e);
    }
  }

  private static String findName(String typed) throws MistakeException {
    String shown = PlainLine.abbreviate(typed);
    if (KeywordMatcher.find(typed, NEED_SCENARIO).isPresent()) {
      throw new MistakeException(Text.of(TerminalMsg.NEEDS_SCENARIO, shown), null);
    }
    return KeywordMatcher.find(typed, names())
        .orElseThrow(() ->
            new MistakeException(
                KeywordMatcher.nearest(typed, names())
                    .or(() ->
                        names().stream().filter(name -> name.startsWith(typed + "-")).findFirst())
                    .map(near -> Text.of(TerminalMsg.UNKNOWN_STEP_NEAR, shown, near))
                    .orElseGet(() -> Text.of(TerminalMsg.UNKNOWN_STEP, shown)),
                null));
  }

  private static Map<String, String> assign(
      String name, List<String> words, SystemDescription system) throws MistakeException {
    List<String> fields = StepKinds.fields(name).stream().filter(TypedStep::isOffered).toList();
    Map<String, String> values = new LinkedHashMap<>();
    Deque<String> bare = new ArrayDeque<>();
    for (String word : words) {
      Matcher named = NAMED.matcher(word);
      if (named.matches()) {
        String field =
            KeywordMatcher.find(named.group(1).replace("-", ""), fields)
                .filter(each -> !values.containsKey(each))
                .orElseThrow(() -> misfit(word, name));
        values.put(field, named.group(2));
      } else {
        bare.add(word);
      }
    }
    for (String field : fields) {
      if (!bare.isEmpty() && !values.containsKey(field)) {
        values.put(field, take(field, bare, system));
      }
    }
    if (!bare.isEmpty()) {
      throw misfit(bare.getFirst(), name);
    }
    return values;
  }

  /** Only a scenario's run has expectations, and a terminal has files for a policy's lines. */
  private static boolean isOffered(String field) {
    return !field.equals("expectValue") && !field.equals("lines");
  }

  /** The step's name and its fields in their order. */
  public static String synopsis(String name) {
    return Stream.concat(
            Stream.of(name), StepKinds.fields(name).stream().filter(TypedStep::isOffered))
        .collect(Collectors.joining(" "));
  }

  private static MistakeException misfit(String word, String name) {
    return new MistakeException(
        Text.of(TerminalMsg.MISFIT, PlainLine.abbreviate(word), synopsis(name)), null);
  }

  /** Targets and groups may be several words. */
  private static String take(String field, Deque<String> bare, SystemDescription system) {
    StringBuilder value = new StringBuilder(bare.removeFirst());
    while ((field.equals(TARGET) || field.equals(GROUPS))
        && !bare.isEmpty()
        && namesNodes(bare.getFirst(), system)) {
      value.append(field.equals(TARGET) ? ',' : '/').append(bare.removeFirst());
    }
    return value.toString();
  }

  private static boolean namesNodes(String word, SystemDescription system) {
    String first = KeywordMatcher.normalize(word.split(",", -1)[0]);
    return first.matches("n\\d+|client")
        || system.findNode(first).isPresent()
        || system.findSite(first).isPresent()
        || Stream.of(Target.ByRole.values()).anyMatch(role -> role.word().equals(first));
  }

  /** The parser learns from earlier steps which names are free. */
  private static StepKinds.Context contextOf(ConsoleState state) throws BadScenarioException {
    int size =
        state.nodes().stream()
            .mapToInt(node -> node.node().number())
            .max()
            .orElse(ClusterConfig.MAX_SIZE);
    StepKinds.Context context =
        StepKinds.Context.byHand(size, MAX_DURATION_MS, state.workload()).in(state.system());
    for (int number = 1; number <= size; number++) {
      NodeId node = NodeId.of(number);
      if (!state.members().all().contains(node)) {
        read(CommandKind.REMOVE_NODE.word(), Map.of(TARGET, node.value()), context);
      }
    }
    return context;
  }

  private static Step read(String name, Map<String, String> values, StepKinds.Context context)
      throws BadScenarioException {
    Map<String, Located.Field> fields = new LinkedHashMap<>();
    fields.put("do", new Located.Field(PLACE, text(name)));
    fields.put("atMs", new Located.Field(PLACE, scalar("0")));
    values.forEach(
        (field, typed) -> fields.put(field, new Located.Field(PLACE, valueOf(field, typed))));
    return StepKinds.read("", new Located.Obj(PLACE, fields), context);
  }

  private static Located valueOf(String field, String typed) {
    return switch (field) {
      case "key", "value", "reason", "backup", "flags", "site", "node", "with" -> text(typed);
      case TARGET, "from", "to", "kinds" -> list(typed);
      case GROUPS ->
          new Located.Arr(
              PLACE,
              Stream.of((typed.contains("/") ? typed : typed + "/rest").split("/", -1))
                  .map(TypedStep::list)
                  .toList());
      case "name" -> scalar(typed.equals("pause-searches") ? "pause-scans" : typed);
      case "position" -> text(typed.matches("on|off") ? "forced-" + typed : typed);
      default -> scalar(typed);
    };
  }

  private static Located scalar(String typed) {
    if (typed.matches("-?\\d{1,30}(\\.\\d{1,30})?")) {
      return new Located.Num(PLACE, new BigDecimal(typed));
    }
    return switch (KeywordMatcher.normalize(typed)) {
      case "true", "on" -> new Located.Bool(PLACE, true);
      case "false", "off" -> new Located.Bool(PLACE, false);
      default -> text(typed);
    };
  }

  private static Located list(String typed) {
    return new Located.Arr(PLACE, Stream.of(typed.split(",", -1)).map(TypedStep::text).toList());
  }

  private static Located text(String typed) {
    return new Located.Text(PLACE, typed);
  }

  /** The words are no step, or none that this cluster takes. */
  static final class MistakeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Result result;
    private final transient Text text;

    MistakeException(Text text, @Nullable Exception cause) {
      this(Result.MISTAKE, text, cause);
    }

    MistakeException(Result result, Text text, @Nullable Exception cause) {
      super(text.key().key(), cause);
      this.result = result;
      this.text = text;
    }

    Result result() {
      return result;
    }

    Text text() {
      return text;
    }
  }
}
