package io.lifeboat.console.application.diagnostics.smoke;

/** The steps of the smoke test, in order. */
public enum SmokeStep {
  /** The window was painted: the third pulse waits for the first frame. */
  FIRST_FRAME,
  /** The window shows a leader that has committed an entry of its term. */
  FIRST_LEADER,
  /** The leader was killed the way an operator would kill it. */
  LEADER_KILLED,
  /** The window shows another leader of a higher term that has committed an entry. */
  NEXT_LEADER,
  /** The window and the cluster shut down gracefully. */
  CLOSED
}
