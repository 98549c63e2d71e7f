package io.lifeboat.console.application.training.glossary;

import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The glossary in one language. Immutable. */
public final class Glossary {
  private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;

  private final Language language;
  private final Messages messages;
  private final Map<Term, List<String>> names = new EnumMap<>(Term.class);
  private final List<Name> byLength = new ArrayList<>();

  private record Name(Term term, Pattern pattern, int length) {}

  private Glossary(Language language) {
    this.language = language;
    this.messages = Messages.of(language);
    for (Term term : Term.values()) {
      List<String> all = Arrays.asList(messages.get(term.names()).split(";"));
      names.put(term, all);
      all.forEach(name -> byLength.add(new Name(term, pattern(name), name.length())));
    }
    byLength.sort(Comparator.comparingInt(Name::length).reversed());
  }

  public static Glossary of(Language language) {
    return new Glossary(language);
  }

  /** The names of a term in all languages. */
  public static List<String> allNames(Term term) {
    return inAllLanguages(term.names());
  }

  /** The words of a message that lists them with semicolons, in all languages. */
  public static List<String> inAllLanguages(MessageKey list) {
    return Stream.of(Language.values())
        .flatMap(each -> Stream.of(Messages.of(each).get(list).split(";")))
        .toList();
  }

  /** Matches whole words in English. Chinese has no spaces between words. */
  private Pattern pattern(String name) {
    String quoted = Pattern.quote(name);
    return Pattern.compile(
        language == Language.ENGLISH ? "(?<![\\w-])" + quoted + "(?![\\w-])" : quoted, FLAGS);
  }

  /** The name of a term, with a capital letter. */
  public String name(Term term) {
    return Capitalised.words(Objects.requireNonNull(names.get(term)).getFirst());
  }

  public String meaning(Term term) {
    return messages.get(term.meaning());
  }

  /** The term that has exactly this name. */
  public Optional<Term> named(String words) {
    return byLength.stream()
        .filter(name -> name.pattern().matcher(words).matches())
        .map(Name::term)
        .findFirst();
  }

  /** All terms, sorted by name. */
  public List<Term> sortedTerms() {
    return Arrays.stream(Term.values())
        .sorted(Comparator.comparing(this::name, java.text.Collator.getInstance(language.locale())))
        .toList();
  }

  /**
   * The terms in a text. A longer name hides shorter ones within it ("commit index" does not also
   * match "index").
   */
  public Set<Term> findTerms(String text) {
    Set<Term> found = EnumSet.noneOf(Term.class);
    StringBuilder left = new StringBuilder(text);
    for (Name name : byLength) {
      Matcher matcher = name.pattern().matcher(left);
      while (matcher.find()) {
        found.add(name.term());
        left.replace(matcher.start(), matcher.end(), "\u0000".repeat(name.length()));
        matcher.reset(left);
      }
    }
    return found;
  }

  /**
   * The terms that have this text in a name, in a word of their subject, or in their meaning, in
   * that order; all terms for an empty text.
   */
  public List<Term> search(String letters) {
    String wanted = letters.strip().toLowerCase(language.locale());
    Predicate<String> matches = text -> text.toLowerCase(language.locale()).contains(wanted);
    List<Term> sorted = sortedTerms();
    return Stream.of(
            sorted.stream().filter(term -> name(term).equalsIgnoreCase(wanted)),
            sorted.stream().filter(term -> allNames(term).stream().anyMatch(matches)),
            Stream.of(Subject.values())
                .filter(subject -> subject.words().stream().anyMatch(matches))
                .flatMap(subject -> subject.terms().stream()),
            sorted.stream().filter(term -> matches.test(meaning(term))))
        .flatMap(terms -> terms)
        .distinct()
        .toList();
  }
}
