package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The step that activates a policy. It reads no user's file, so a recording holds all of it. */
final class PolicyStep {
  /** A program that embeds the cluster without the module "assets" has no shipped policies. */
  private static final String SHIPPED = "/io/lifeboat/assets/policies/";

  private static final Property<Shape.PolicyFile> POLICY =
      Property.of("policy", new Shape.PolicyFile());
  private static final Property<Shape.ListOf> LINES =
      Property.list(
              "lines",
              Property.anyText("line").shape(),
              1,
              PolicySource.MAX_BYTES,
              FileError.POLICY_LINES.of(PolicySource.MAX_BYTES))
          .optional();

  static final Kind ACTIVATE = Kind.fixed(List.of(POLICY, LINES), (step, _) -> parse(step));

  private PolicyStep() {}

  private static Command parse(ObjectReader step) {
    String file = step.findPolicy(POLICY.name()).orElse("unnamed.lua");
    PolicyLanguage language = PolicyLanguage.ofFile(file).orElseThrow();
    String name = file.substring(0, file.length() - language.suffix().length());
    String text = step.has(LINES) ? readLines(step) : readShipped(file, step);
    return new SwitchCommand.ActivatePolicy(PolicySource.of(name, language, text), SwitchSteps.BY);
  }

  private static String readLines(ObjectReader step) {
    StringBuilder text = new StringBuilder();
    for (Located line : step.list(LINES)) {
      if (line instanceof Located.Text written) {
        text.append(written.text()).append('\n');
      } else {
        step.reportWrong(LINES.name(), LINES.shape().expected(), line);
      }
    }
    if (text.toString().getBytes(StandardCharsets.UTF_8).length > PolicySource.MAX_BYTES) {
      step.reportWrong(LINES.name(), LINES.shape().expected(), step.value(LINES).orElseThrow());
    }
    return text.toString();
  }

  private static String readShipped(String file, ObjectReader step) {
    try (InputStream in = PolicyStep.class.getResourceAsStream(SHIPPED + file)) {
      if (in != null) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (step.isValid()) {
      step.report(step.place(POLICY), FileError.POLICY_NOT_INCLUDED.of(file, LINES.name()));
    }
    return "";
  }
}
