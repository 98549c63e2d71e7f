package io.lifeboat.console.cli;

import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.audit.AuditCommands;
import io.lifeboat.console.cli.bench.BenchCommands;
import io.lifeboat.console.cli.check.CheckCommand;
import io.lifeboat.console.cli.check.NewCommand;
import io.lifeboat.console.cli.check.SchemaCommand;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.drill.ClassCommand;
import io.lifeboat.console.cli.drill.ClassesCommand;
import io.lifeboat.console.cli.drill.DrillCommands;
import io.lifeboat.console.cli.drill.DrillsCommand;
import io.lifeboat.console.cli.drill.IncidentsCommand;
import io.lifeboat.console.cli.drill.ScoreCommand;
import io.lifeboat.console.cli.etcd.EtcdCommands;
import io.lifeboat.console.cli.hunt.HuntCommand;
import io.lifeboat.console.cli.installation.DoctorCommand;
import io.lifeboat.console.cli.installation.ManualCommand;
import io.lifeboat.console.cli.installation.SmokeCommand;
import io.lifeboat.console.cli.lab.LabCommands;
import io.lifeboat.console.cli.live.LiveCommands;
import io.lifeboat.console.cli.live.TaskCommand;
import io.lifeboat.console.cli.policy.PolicyCommands;
import io.lifeboat.console.cli.recording.CheckHistoryCommand;
import io.lifeboat.console.cli.recording.RecordingCommands;
import io.lifeboat.console.cli.recording.ReportCommand;
import io.lifeboat.console.cli.remote.RemoteCommands;
import io.lifeboat.console.cli.run.CompareCommand;
import io.lifeboat.console.cli.run.RunCommand;
import io.lifeboat.console.cli.run.ScenariosCommand;
import io.lifeboat.console.cli.storage.BackupCommands;
import io.lifeboat.console.cli.storage.RenewCommand;
import io.lifeboat.console.cli.storage.RestoreCommand;
import io.lifeboat.console.cli.storage.ScrubCommand;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The subcommands of {@code lifeboat}, grouped by task in the order of the help. */
final class Subcommands {
  private record Entry(
      String name, CliMsg summary, Function<CommandContext, BaseCommand> factory) {}

  private record Group(CliMsg heading, List<Entry> entries) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              CliMsg.GROUP_WINDOW,
              List.of(
                  new Entry("open", CliMsg.SUMMARY_OPEN, ConsoleCommands.Open::new),
                  new Entry("present", CliMsg.SUMMARY_PRESENT, PresentCommand::new),
                  new Entry("drill", CliMsg.SUMMARY_DRILL, DrillCommands.Play::new),
                  new Entry("drills", CliMsg.SUMMARY_DRILLS, DrillsCommand::new),
                  new Entry("incidents", CliMsg.SUMMARY_INCIDENTS, IncidentsCommand::new))),
          new Group(
              CliMsg.GROUP_LIVE,
              List.of(
                  new Entry("status", CliMsg.SUMMARY_STATUS, LiveCommands.Status::new),
                  new Entry("task", CliMsg.SUMMARY_TASK, TaskCommand::new),
                  new Entry("put", CliMsg.SUMMARY_PUT, LiveCommands.Put::new),
                  new Entry("get", CliMsg.SUMMARY_GET, LiveCommands.Get::new),
                  new Entry("work", CliMsg.SUMMARY_WORK, LiveCommands.Work::new),
                  new Entry("do", CliMsg.SUMMARY_DO, LiveCommands.Do::new))),
          new Group(
              CliMsg.GROUP_TEACH,
              List.of(
                  new Entry("instruct", CliMsg.SUMMARY_INSTRUCT, DrillCommands.Instruct::new),
                  new Entry("class", CliMsg.SUMMARY_CLASS, ClassCommand::new),
                  new Entry("classes", CliMsg.SUMMARY_CLASSES, ClassesCommand::new),
                  new Entry("join", CliMsg.SUMMARY_JOIN, RemoteCommands.Join::new),
                  new Entry("score", CliMsg.SUMMARY_SCORE, ScoreCommand::new))),
          new Group(
              CliMsg.GROUP_TEST,
              List.of(
                  new Entry("run", CliMsg.SUMMARY_RUN, RunCommand::new),
                  new Entry("serve", CliMsg.SUMMARY_SERVE, ServeCommand::new),
                  new Entry("scenarios", CliMsg.SUMMARY_SCENARIOS, ScenariosCommand::new),
                  new Entry("compare", CliMsg.SUMMARY_COMPARE, CompareCommand::new),
                  new Entry("hunt", CliMsg.SUMMARY_HUNT, HuntCommand::new),
                  new Entry("policy", CliMsg.SUMMARY_POLICY, PolicyCommands::new),
                  new Entry("lab", CliMsg.SUMMARY_LAB, LabCommands::new))),
          new Group(
              CliMsg.GROUP_WRITE,
              List.of(
                  new Entry("new", CliMsg.SUMMARY_NEW, NewCommand::new),
                  new Entry("check", CliMsg.SUMMARY_CHECK, CheckCommand::new),
                  new Entry("schema", CliMsg.SUMMARY_SCHEMA, SchemaCommand::new))),
          new Group(
              CliMsg.GROUP_REVIEW,
              List.of(
                  new Entry("recordings", CliMsg.SUMMARY_RECORDINGS, RecordingCommands::new),
                  new Entry("report", CliMsg.SUMMARY_REPORT, ReportCommand::new),
                  new Entry(
                      "check-history", CliMsg.SUMMARY_CHECK_HISTORY, CheckHistoryCommand::new),
                  new Entry("audit", CliMsg.SUMMARY_AUDIT, AuditCommands::new))),
          new Group(
              CliMsg.GROUP_OPERATE,
              List.of(
                  new Entry("scrub", CliMsg.SUMMARY_SCRUB, ScrubCommand::new),
                  new Entry("backup", CliMsg.SUMMARY_BACKUP, BackupCommands::new),
                  new Entry("restore", CliMsg.SUMMARY_RESTORE, RestoreCommand::new),
                  new Entry(
                      "renew-certificates", CliMsg.SUMMARY_RENEW_CERTIFICATES, RenewCommand::new),
                  new Entry("env", CliMsg.SUMMARY_ENV, EtcdCommands.Env::new),
                  new Entry("member", CliMsg.SUMMARY_MEMBER, EtcdCommands.Member::new))),
          new Group(
              CliMsg.GROUP_INSTALL,
              List.of(
                  new Entry("help", CliMsg.SUMMARY_HELP, HelpCommand::new),
                  new Entry("completion", CliMsg.SUMMARY_COMPLETION, CompletionCommand::new),
                  new Entry("doctor", CliMsg.SUMMARY_DOCTOR, DoctorCommand::new),
                  new Entry("smoke", CliMsg.SUMMARY_SMOKE, SmokeCommand::new),
                  new Entry("bench", CliMsg.SUMMARY_BENCH, BenchCommands::new))));

  /** Only the package build and other Lifeboats call these, so the help leaves them out. */
  private static final Map<String, Function<CommandContext, BaseCommand>> INTERNAL =
      Map.of(
          "manual", ManualCommand::new,
          "relay", RemoteCommands.RelayCommand::new,
          "agent", RemoteCommands.AgentCommand::new);

  private static final Map<String, Function<CommandContext, BaseCommand>> ALL =
      new LinkedHashMap<>();

  static {
    GROUPS.stream()
        .flatMap(group -> group.entries.stream())
        .forEach(entry -> ALL.put(entry.name, entry.factory));
    ALL.putAll(new TreeMap<>(INTERNAL));
  }

  /** Manual, completion and help know all commands, and an argument file may name any. */
  private static final Pattern NEEDS_ALL =
      Pattern.compile("manual|completion|help|--help|-V?h.*|@.*");

  private Subcommands() {}

  static Set<String> names() {
    return Collections.unmodifiableSet(ALL.keySet());
  }

  /** The subcommand that the arguments name; empty if there is none. */
  static String firstIn(List<String> arguments) {
    return arguments.stream().filter(ALL::containsKey).findFirst().orElse("");
  }

  static CliMsg summary(String name) {
    return GROUPS.stream()
        .flatMap(group -> group.entries.stream())
        .filter(entry -> entry.name.equals(name))
        .findAny()
        .orElseThrow()
        .summary;
  }

  static boolean isInternal(String name) {
    return INTERNAL.containsKey(name);
  }

  /** Adds only those that the arguments need, because reading all annotations slows the start. */
  static void addTo(CommandLine root, CommandContext context, List<String> arguments) {
    boolean all = arguments.stream().anyMatch(NEEDS_ALL.asMatchPredicate());
    ALL.forEach((name, command) -> {
      if (all || arguments.contains(name)) {
        root.addSubcommand(name, command.apply(context).commandLine());
      }
    });
    // A key or a value that starts with @ is no argument file.
    root.setExpandAtFiles(!Set.of("put", "get", "work", "do").contains(firstIn(arguments)));
    Map<String, IHelpSectionRenderer> sections = new HashMap<>(root.getHelpSectionMap());
    sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> overview(context.messages()));
    root.getCommandSpec().usageMessage().sectionMap(sections);
  }

  private static String overview(Messages messages) {
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      text.append("%n%s%n".formatted(messages.get(group.heading)));
      for (Entry entry : group.entries) {
        text.append("  %-20s%s%n".formatted(entry.name, messages.get(entry.summary)));
      }
    }
    return text.toString();
  }
}
