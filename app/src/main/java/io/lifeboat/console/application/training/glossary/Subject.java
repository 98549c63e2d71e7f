package io.lifeboat.console.application.training.glossary;

import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.SubjectMsg;
import io.lifeboat.console.application.training.demo.ShowMe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What users look for by their own words, and what explains it. */
public enum Subject {
  RETRIES(ShowMe.RETRY_STORM, 0, Term.RETRY_STORM, Term.RETRY_BUDGET),
  PARTITION(ShowMe.PARTITION, 4, Term.PARTITION, Term.SPLIT_BRAIN, Term.STALE_LEADER),
  QUORUM(ShowMe.LOST_QUORUM, 3, Term.QUORUM, Term.QUORUM_MARGIN),
  ELECTION(ShowMe.ELECTION, 1, Term.ELECTION, Term.FAILOVER, Term.LEADER, Term.VOTE),
  REPLICATION(null, 2, Term.LOG, Term.COMMIT_INDEX, Term.ACKNOWLEDGED_WRITE),
  CORRUPTION(ShowMe.CORRUPTION, 0, Term.CHECKSUM, Term.DIGEST, Term.SCAN),
  BACKUP(null, 0, Term.BACKUP),
  SNAPSHOT(null, 0, Term.SNAPSHOT),
  TIMEOUT(null, 0, Term.ELECTION_TIMEOUT, Term.NOT_KNOWN),
  LATENCY(null, 0, Term.P99),
  BREAKER(null, 0, Term.BREAKER),
  OVERLOAD(ShowMe.OVERLOAD, 0, Term.SHED, Term.DEGRADE),
  DEBRIEF(null, 0, Term.DEBRIEF, Term.DRILL);

  private static final KeysByName<Subject> WORDS =
      KeysByName.of(Subject.class, SubjectMsg.class, "*");

  private final @Nullable ShowMe showMe;
  private final int section;

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<Term> terms;

  Subject(@Nullable ShowMe showMe, int section, Term... terms) {
    this.showMe = showMe;
    this.section = section;
    this.terms = List.of(terms);
  }

  public static Optional<Subject> of(Term term) {
    return Stream.of(values()).filter(each -> each.terms.contains(term)).findFirst();
  }

  /** The subject of a section of the primer, counted from 1. */
  public static Optional<Subject> ofSection(int number) {
    return Stream.of(values()).filter(each -> number > 0 && each.section == number).findFirst();
  }

  /** Its usual words and the names of its terms, in all languages, because users mix them. */
  public List<String> words() {
    return Stream.concat(
            Glossary.inAllLanguages(WORDS.key(this)).stream(),
            terms.stream().flatMap(term -> Glossary.allNames(term).stream()))
        .toList();
  }

  /** Its terms, the main one first. */
  public List<Term> terms() {
    return terms;
  }

  public Optional<ShowMe> showMe() {
    return Optional.ofNullable(showMe);
  }
}
