package io.lifeboat.console.application.results;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Who has passed which cases at the first attempt, judged by the recordings of one table. */
final class Readiness {
  private final Map<Set<String>, List<Attempt>> people = new LinkedHashMap<>();
  private final IdentityHashMap<Attempt, FirstAttempt> verdicts = new IdentityHashMap<>();
  private final Map<Set<String>, Cases> cases = new HashMap<>();

  /** One attempt with its people, whose names are normalised only once. */
  private record Entry(Attempt attempt, Set<String> who) {}

  Readiness(List<Attempt> attempts) {
    List<Entry> entries = attempts.stream().map(each -> new Entry(each, each.people())).toList();
    for (Entry entry : entries) {
      if (!entry.who().isEmpty()) {
        people.computeIfAbsent(entry.who(), _ -> new ArrayList<>()).add(entry.attempt());
      }
    }
    for (List<Entry> ofCase :
        entries.stream().collect(Collectors.groupingBy(each -> each.attempt().caseId())).values()) {
      ofCase.forEach(entry -> verdicts.put(entry.attempt(), judge(entry, ofCase)));
    }
    people.forEach((who, own) -> cases.put(who, collect(own)));
  }

  /** A member of a team has met its case, so attempts are compared by each person in them. */
  private FirstAttempt judge(Entry entry, List<Entry> ofCase) {
    Instant start = entry.attempt().result().startedAt();
    boolean isFirst = !entry.who().isEmpty();
    for (Entry other : ofCase) {
      boolean isSharing = !Collections.disjoint(entry.who(), other.who());
      // Among one person's recordings, one without a name is likely theirs.
      boolean mayShare = isSharing || (other.who().isEmpty() && people.size() == 1);
      if (!mayShare || other.equals(entry)) {
        continue;
      }
      Instant otherStart = other.attempt().result().startedAt();
      int order = start == null || otherStart == null ? 0 : otherStart.compareTo(start);
      if (isSharing && order < 0) {
        return FirstAttempt.REPEATED;
      }
      isFirst &= order > 0;
    }
    FirstAttempt verdict = entry.attempt().asFirst();
    return isFirst ? verdict : verdict.inDoubt();
  }

  private Cases collect(List<Attempt> own) {
    Map<String, FirstAttempt> byCase = new LinkedHashMap<>();
    own.forEach(each -> byCase.merge(each.caseId(), verdictOn(each), FirstAttempt::or));
    return new Cases(byCase);
  }

  /** The attempts of each person and each team that has a name, in the order of the table. */
  List<List<Attempt>> people() {
    return List.copyOf(people.values());
  }

  FirstAttempt verdictOn(Attempt attempt) {
    return Objects.requireNonNull(verdicts.get(attempt));
  }

  /** All cases of the person or team that made this attempt; empty without a name. */
  Optional<Cases> casesOf(Attempt attempt) {
    return Optional.ofNullable(cases.get(attempt.people()));
  }
}
