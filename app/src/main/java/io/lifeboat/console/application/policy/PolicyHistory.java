package io.lifeboat.console.application.policy;

import java.util.ArrayList;
import java.util.List;

/**
 * The earlier active policies, newest first.
 *
 * @param versions at most {@link #MAX_VERSIONS}
 */
public record PolicyHistory(List<PolicyVersion> versions) {
  /** Older ones are dropped. */
  public static final int MAX_VERSIONS = 50;

  public PolicyHistory {
    versions = List.copyOf(versions.subList(0, Math.min(MAX_VERSIONS, versions.size())));
  }

  static PolicyHistory none() {
    return new PolicyHistory(List.of());
  }

  /** Adds a version, unless it is already the newest. */
  PolicyHistory with(PolicyVersion version) {
    if (!versions.isEmpty() && versions.getFirst().draft().equals(version.draft())) {
      return this;
    }
    List<PolicyVersion> next = new ArrayList<>();
    next.add(version);
    next.addAll(versions);
    return new PolicyHistory(next);
  }
}
