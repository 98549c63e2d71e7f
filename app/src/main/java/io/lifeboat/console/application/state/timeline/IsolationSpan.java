package io.lifeboat.console.application.state.timeline;

/** The extent to which a node's links were cut. A gap in the lane means that none were. */
public enum IsolationSpan {
  /** Some links were cut in some direction. */
  PARTLY,
  /** All links to the other members were cut in both directions. */
  FULLY
}
