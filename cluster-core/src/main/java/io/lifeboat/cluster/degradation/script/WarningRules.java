package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.cluster.degradation.policy.PolicyWarning.Kind;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.PlainLine;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides whether a usage deserves a warning. The rules are the same in both languages. */
final class WarningRules {
  private static final List<String> TREATMENTS = PolicyField.names(Treatment.class);

  private final PolicyLanguage language;
  private final Usage usage;

  private WarningRules(PolicyLanguage language, Usage usage) {
    this.language = language;
    this.usage = usage;
  }

  static Optional<PolicyWarning> judge(PolicyLanguage language, Usage usage) {
    return Optional.ofNullable(new WarningRules(language, usage).judge());
  }

  private @Nullable PolicyWarning judge() {
    return switch (usage.kind()) {
      case EQUALITY -> equality();
      case ORDER -> order();
      case FIELD_IN_TEXT -> unlessSomeValue(value -> text().contains(value));
      case TEXT_IN_FIELD -> unlessSomeValue(value -> value.contains(text()));
      // A table may have other keys, such as "default".
      case KEY -> nearestValue().isPresent() ? equality() : null;
      case IDENTITY -> warning(Kind.IDENTITY);
      case BARE_ALTERNATIVE ->
          nearestValue().isPresent()
              ? warning(Kind.BARE_ALTERNATIVE, field().path(), literal())
              : null;
      case CONSTANT_CONDITION ->
          field().isText() ? warning(Kind.CONSTANT_CONDITION, field().path()) : null;
      case NEGATED_OPERAND -> warning(Kind.NEGATED_OPERAND);
      case CONDITION ->
          field().isText() || field().isBoolean()
              ? null
              : warning(Kind.NUMBER_AS_CONDITION, field().path());
      case RESULT ->
          TREATMENTS.contains(text())
              ? null
              : warning(Kind.INVALID_VERDICT, literal(), quoteAll(TREATMENTS));
      case UNKNOWN_NAME ->
          text().isEmpty()
              ? warning(Kind.UNKNOWN_NAME, shorten(usage.subject()))
              : warning(Kind.MISSPELT_NAME, shorten(usage.subject()), text());
    };
  }

  private @Nullable PolicyWarning equality() {
    if (field().isText()) {
      return unlessSomeValue(usage.value()::equals);
    }
    boolean isSameType = usage.value() instanceof Boolean == field().isBoolean();
    // In Python, True is 1 and False is 0.
    if (!(usage.value() instanceof String) && (isSameType || language == PolicyLanguage.PYTHON)) {
      return ratio();
    }
    return warning(
        field().isBoolean() ? Kind.NOT_A_BOOLEAN : Kind.NOT_A_NUMBER, field().path(), literal());
  }

  private @Nullable PolicyWarning order() {
    return field().isText() && usage.value() instanceof String
        ? warning(Kind.ALPHABETICAL_ORDER, field().path())
        : equality();
  }

  private @Nullable PolicyWarning ratio() {
    return field().isRatio() && usage.value() instanceof Double number && number > 1
        ? warning(Kind.NOT_A_RATIO, field().path(), literal())
        : null;
  }

  private @Nullable PolicyWarning unlessSomeValue(Predicate<String> matches) {
    if (!field().isText() || field().texts().stream().anyMatch(matches)) {
      return null;
    }
    return nearestValue()
        .map(nearest -> warning(Kind.MISSPELT_VALUE, field().path(), literal(), quote(nearest)))
        .orElseGet(() ->
            warning(Kind.UNKNOWN_VALUE, field().path(), literal(), quoteAll(field().texts())));
  }

  private Optional<String> nearestValue() {
    return KeywordMatcher.nearest(text(), field().texts());
  }

  private PolicyField field() {
    return PolicyField.named(usage.subject());
  }

  private String text() {
    return usage.value() instanceof String text ? text : "";
  }

  private String literal() {
    return switch (usage.value()) {
      case String text -> quote(text);
      case Double number -> number.toString().replaceFirst("\\.0$", "");
      case Boolean truth when language == PolicyLanguage.PYTHON -> truth ? "True" : "False";
      case Object other -> other.toString();
    };
  }

  private static String quote(String text) {
    return '"' + shorten(text) + '"';
  }

  private static String shorten(String text) {
    return PlainLine.of(VerdictParser.shorten(text));
  }

  private static String quoteAll(List<String> texts) {
    return texts.stream().map(WarningRules::quote).collect(Collectors.joining(", "));
  }

  private PolicyWarning warning(Kind kind, String... arguments) {
    return new PolicyWarning(usage.line(), usage.column(), kind, List.of(arguments));
  }
}
