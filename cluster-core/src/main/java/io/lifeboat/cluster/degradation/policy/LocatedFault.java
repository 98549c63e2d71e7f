package io.lifeboat.cluster.degradation.policy;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;

/**
 * A fault with its column. {@link PolicyFault} has none, because it is part of the format of
 * recordings.
 *
 * @param column counted from 1, in characters; 0 without a line
 */
public record LocatedFault(PolicyFault fault, int column) {
  /** A fault of which only the line is known. */
  public static LocatedFault atStartOfLine(PolicySource source, PolicyFault fault) {
    return new LocatedFault(fault, fault.line() > 0 ? firstColumn(source, fault.line()) : 0);
  }

  /** The column at which the indentation of a line ends. */
  public static int firstColumn(PolicySource source, int line) {
    String text = source.line(line);
    return text.length() - text.stripLeading().length() + 1;
  }
}
