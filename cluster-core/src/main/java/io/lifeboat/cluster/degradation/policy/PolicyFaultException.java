package io.lifeboat.cluster.degradation.policy;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Thrown when a policy cannot be loaded or returns no valid result. */
public final class PolicyFaultException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable PolicyFault fault;
  private final int column;

  public PolicyFaultException(PolicyFault fault) {
    this(fault, null);
  }

  public PolicyFaultException(PolicyFault fault, @Nullable Throwable cause) {
    this(fault, 0, cause);
  }

  /**
   * @param column counted from 1; 0 if only the line is known
   */
  public PolicyFaultException(PolicyFault fault, int column, @Nullable Throwable cause) {
    super(fault.place() + ": " + fault.message(), cause);
    this.fault = fault;
    this.column = column;
  }

  public LocatedFault locatedIn(PolicySource source) {
    return column > 0
        ? new LocatedFault(fault(), column)
        : LocatedFault.atStartOfLine(source, fault());
  }

  public PolicyFault fault() {
    return Objects.requireNonNull(fault, "A fault does not travel with its exception");
  }
}
