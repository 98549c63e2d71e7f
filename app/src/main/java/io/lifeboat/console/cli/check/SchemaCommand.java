package io.lifeboat.console.cli.check;

import io.lifeboat.cluster.format.JsonSchema;
import io.lifeboat.cluster.scenario.SystemFormat;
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

  private enum Kind {
    SCENARIO,
    DRILL,
    DEMONSTRATION,
    SYSTEM
  }

  public SchemaCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    Kind kind = OptionValues.constant("KIND", Kind.class, word);
    String schema =
        kind == Kind.SYSTEM
            ? JsonSchema.of("Lifeboat system", SystemFormat.SHAPE)
            : FileKind.valueOf(kind.name()).schema();
    out.write(schema, terminal, messages);
    return ExitCode.HOLDS;
  }
}
