package io.lifeboat.console.cli.check;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ClusterFields;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.check.Diagnostic;
import io.lifeboat.console.application.check.FileCheck;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks files for {@code check} and its older spellings. To the check of the file itself, it adds
 * the policy that the file names, and what this machine lacks.
 */
public record FileChecker(Terminal terminal, Messages messages) {

  /** Applies a command's options to the scenario of a file. */
  public interface Options {
    Options NONE = written -> written;

    Scenario apply(Scenario written) throws UserErrorException, BadScenarioException;
  }

  /** Prints all mistakes and warnings, and returns whether the file can be used. */
  public boolean check(WrittenFile file, FileKind kind)
      throws UserErrorException, BadScenarioException {
    return check(file, read(file, kind, Options.NONE));
  }

  private boolean check(WrittenFile file, FileCheck check) {
    List<Diagnostic> diagnostics = new ArrayList<>(check.diagnostics());
    if (diagnostics.stream().noneMatch(Diagnostic::isError)) {
      findMissingProgram(check).ifPresent(diagnostics::add);
      Optional.ofNullable(file.path()).map(check::checkPictures).ifPresent(diagnostics::addAll);
    }
    PolicySource policy = null;
    try {
      policy = findPolicy(file, check).orElse(null);
    } catch (UserErrorException e) {
      diagnostics.add(new Diagnostic(check.positionOf(ClusterFields.POLICY), true, e.text()));
    }
    print(file, diagnostics);
    if (check.isCutShort()) {
      terminal.err().println(messages.get(CheckMsg.CUT_SHORT, file.name(), Mistakes.MAX));
    }
    boolean isUsable = diagnostics.stream().noneMatch(Diagnostic::isError);
    if (policy != null) {
      PolicyCheck ofPolicy = PolicyCheck.of(policy);
      ofPolicy.printProblems(policy.fileName(), terminal.err(), messages);
      isUsable &= !ofPolicy.hasErrors();
    }
    terminal.err().flush();
    return isUsable;
  }

  /** Like {@link #check}, and says what a usable file contains. Returns the exit code. */
  public int report(WrittenFile file, FileKind kind, Options options)
      throws UserErrorException, BadScenarioException {
    FileCheck check = read(file, kind, options);
    if (!check(file, check)) {
      return ExitCode.USAGE;
    }
    terminal.out().println(messages.format(summary(file.name(), kind, check)));
    return ExitCode.HOLDS;
  }

  /** Prints what the check finds in a file that is about to run anyway. */
  public void warn(WrittenFile file, FileKind kind, Options options)
      throws UserErrorException, BadScenarioException {
    FileCheck check = read(file, kind, options);
    print(file, check.diagnostics().stream().map(Diagnostic::asWarning).toList());
    findPolicy(file, check)
        .ifPresent(it -> PolicyCheck.printWarnings(it, it.fileName(), terminal.err(), messages));
    terminal.err().flush();
  }

  private static FileCheck read(WrittenFile file, FileKind kind, Options options)
      throws UserErrorException, BadScenarioException {
    FileCheck check = FileCheck.of(kind, file.name(), file.textOf(kind));
    Optional<Scenario> written = check.scenario();
    if (written.isPresent()) {
      check.setScenario(options.apply(written.get()));
    }
    return check;
  }

  private void print(WrittenFile file, List<Diagnostic> diagnostics) {
    diagnostics.forEach(each -> terminal.err().println(each.format(file.name(), messages)));
  }

  /**
   * A drill is often written on another machine than it is played on, so it only gets a warning.
   */
  private static Optional<Diagnostic> findMissingProgram(FileCheck check) {
    Optional<ClusterConfig> cluster =
        check
            .scenario()
            .map(scenario -> scenario.config(0))
            .or(() -> check.drill().map(drill -> drill.initialCluster().config(0)));
    return cluster
        .flatMap(it -> NotOffered.cluster(it.engine(), it.tolerance(), it.hosting().placement()))
        .map(reason ->
            new Diagnostic(
                check.positionOf(ClusterFields.ENGINE),
                check.drill().isEmpty(),
                Phrases.toText(reason)));
  }

  /** Only a scenario can name a policy of the user's. */
  private static Optional<PolicySource> findPolicy(WrittenFile file, FileCheck check)
      throws UserErrorException {
    String policy =
        check.drill().isPresent() ? null : check.scenario().map(Scenario::policy).orElse(null);
    return policy == null
        ? Optional.empty()
        : Optional.of(PolicyCheck.source(file.resolve(policy)));
  }

  private static Text summary(String file, FileKind kind, FileCheck check) {
    return switch (kind) {
      case SCENARIO -> {
        Scenario scenario = check.scenario().orElseThrow();
        yield Text.of(
            CliMsg.SCENARIO_SOUND,
            file,
            scenario.name(),
            scenario.steps().size(),
            scenario.checks().size());
      }
      case DRILL -> {
        Drill drill = check.drill().orElseThrow();
        yield Text.of(
            CliMsg.DRILL_SOUND,
            file,
            drill.id(),
            drill.grade().label(),
            drill.tasks().size(),
            drill.totalPoints());
      }
      case DEMONSTRATION -> {
        Demo demo = check.demo().orElseThrow();
        yield Text.of(CheckMsg.DEMO_SOUND, file, demo.title(), demo.parts().size());
      }
    };
  }
}
