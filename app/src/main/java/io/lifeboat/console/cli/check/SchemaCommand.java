package io.lifeboat.console.cli.check;

import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the JSON Schema of a kind of file. */
@Command(description = "${check.schema-about}", footer = "${check.schema-footer}")
public final class SchemaCommand extends BaseCommand {
  @Parameters(paramLabel = "KIND", description = "${check.parameter-schema-kind}")
  private String word = "";

  @Mixin private final OutOption out = new OutOption();

  public SchemaCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    out.write(OptionValues.constant("KIND", FileKind.class, word).schema(), terminal, messages);
    return ExitCode.HOLDS;
  }
}
