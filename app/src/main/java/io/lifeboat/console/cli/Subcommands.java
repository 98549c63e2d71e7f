package io.lifeboat.console.cli;

import io.lifeboat.console.cli.audit.AuditCommands;
import io.lifeboat.console.cli.bench.BenchCommands;
import io.lifeboat.console.cli.common.BaseCommand;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** The subcommands of {@code lifeboat} by name, in the order of the help. */
final class Subcommands {
  private static final Map<String, Function<CommandContext, BaseCommand>> ALL =
      new LinkedHashMap<>();

  static {
    ALL.put("run", RunCommand::new);
    ALL.put("compare", CompareCommand::new);
    ALL.put("scenarios", ScenariosCommand::new);
    ALL.put("hunt", HuntCommand::new);
    ALL.put("scrub", ScrubCommand::new);
    ALL.put("backup", BackupCommands::new);
    ALL.put("restore", RestoreCommand::new);
    ALL.put("lab", LabCommands::new);
    ALL.put("recordings", RecordingCommands::new);
    ALL.put("check-history", CheckHistoryCommand::new);
    ALL.put("report", ReportCommand::new);
    ALL.put("policy", PolicyCommands::new);
    ALL.put("doctor", DoctorCommand::new);
    ALL.put("smoke", SmokeCommand::new);
    ALL.put("manual", ManualCommand::new);
    ALL.put("bench", BenchCommands::new);
    ALL.put("open", ConsoleCommands.Open::new);
    ALL.put("present", PresentCommand::new);
    ALL.put("drills", DrillsCommand::new);
    ALL.put("incidents", IncidentsCommand::new);
    ALL.put("drill", DrillCommands.Play::new);
    ALL.put("instruct", DrillCommands.Instruct::new);
    ALL.put("class", ClassCommand::new);
    ALL.put("classes", ClassesCommand::new);
    ALL.put("score", ScoreCommand::new);
    ALL.put("env", EtcdCommands.Env::new);
    ALL.put("member", EtcdCommands.Member::new);
    ALL.put("join", RemoteCommands.Join::new);
    ALL.put("relay", RemoteCommands.RelayCommand::new);
    ALL.put("agent", RemoteCommands.AgentCommand::new);
    ALL.put("renew-certificates", RenewCommand::new);
    ALL.put("audit", AuditCommands::new);
  }

  /** The manual and the help list all commands, and an argument file may name any. */
  private static final Pattern NEEDS_ALL = Pattern.compile("manual|--help|-V?h.*|@.*");

  private Subcommands() {}

  static Set<String> names() {
    return Collections.unmodifiableSet(ALL.keySet());
  }

  /** Adds only those that the arguments need, because reading all annotations slows the start. */
  static void addTo(CommandLine root, CommandContext context, List<String> arguments) {
    boolean all = arguments.stream().anyMatch(NEEDS_ALL.asMatchPredicate());
    ALL.forEach(
        (name, command) -> {
          if (all || arguments.contains(name)) {
            root.addSubcommand(name, command.apply(context).commandLine());
          }
        });
  }
}
