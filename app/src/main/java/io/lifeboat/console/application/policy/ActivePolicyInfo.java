package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicySource;
import java.time.Instant;

/**
 * The active policy.
 *
 * @param by who activated it
 */
public record ActivePolicyInfo(PolicySource source, Instant at, String by) {}
