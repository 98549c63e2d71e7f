package io.lifeboat.cluster.degradation.policy;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;

/**
 * A loaded policy: a pure function of a class of requests and a measurement. It keeps nothing
 * between decisions. Thread-safe; decisions run one at a time.
 */
public interface Policy extends AutoCloseable {

  /** The source of this policy. */
  PolicySource source();

  /**
   * Decides how requests of this class are handled. Always returns: a script that exceeds a limit
   * is stopped, and one that cannot be stopped is abandoned.
   */
  Treatment decide(RequestClass request, Health health) throws PolicyFaultException;

  /** Releases the resources of the policy. A closed policy makes no more decisions. */
  @Override
  void close();
}
