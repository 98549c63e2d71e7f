package io.lifeboat.console.cli.check;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCommands;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a file to start from. */
@Command(description = "${check.new-about}", footer = "${check.new-footer}")
public final class NewCommand extends BaseCommand {
  @Parameters(paramLabel = "KIND", description = "${check.parameter-new-kind}")
  private String kindName = "";

  @Option(names = "--from", paramLabel = "NAME", description = "${check.option-from}")
  private @Nullable String from;

  @Mixin private final OutOption out = new OutOption();

  private enum Kind {
    SCENARIO,
    DRILL,
    DEMONSTRATION,
    POLICY,
    SYSTEM
  }

  public NewCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    Kind kind = OptionValues.constant("KIND", Kind.class, kindName);
    String text =
        switch (kind) {
          case POLICY -> policy();
          case SYSTEM -> system();
          case SCENARIO, DRILL, DEMONSTRATION -> file(FileKind.valueOf(kind.name()));
        };
    out.write(text, terminal, messages);
    return ExitCode.HOLDS;
  }

  private String file(FileKind json) throws UserErrorException {
    String name = from;
    return name == null
        ? Examples.template(json, messages.language())
        : Examples.find(json, name).orElseThrow(() -> notShipped(name, Examples.names(json)));
  }

  private String system() throws UserErrorException {
    String name = from;
    return name == null
        ? Examples.systemTemplate(messages.language())
        : SystemFiles.findShippedText(name)
            .orElseThrow(() -> notShipped(name, SystemFiles.SHIPPED));
  }

  private String policy() throws UserErrorException {
    String name = from;
    return name == null
        ? Examples.policyTemplate(messages.language())
        : BuiltInPolicies.find(name)
            .or(() -> BuiltInPolicies.find(name + PolicyLanguage.LUA.suffix()))
            .orElseThrow(() -> notShipped(name, PolicyCommands.allFiles()))
            .text();
  }

  private static UserErrorException notShipped(String name, List<String> names) {
    return KeywordMatcher.nearest(name, names)
        .map(near -> new UserErrorException(CheckMsg.NOT_SHIPPED_NEAR, name, near))
        .orElseGet(() -> new UserErrorException(CheckMsg.NOT_SHIPPED, name, names));
  }
}
