package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.model.PriorityFigures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How client requests ended in a whole run.
 *
 * @param priorities the figures of each priority since the run started; no request is still queued
 *     at the end
 * @param requests null without requests, and in older reports
 */
public record ClientSummary(
    ReadAudit reads, List<PriorityFigures> priorities, @Nullable AccountSummary requests) {
  public ClientSummary {
    priorities = List.copyOf(priorities);
  }
}
