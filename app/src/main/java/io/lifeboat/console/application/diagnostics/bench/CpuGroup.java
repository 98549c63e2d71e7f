package io.lifeboat.console.application.diagnostics.bench;

import java.util.stream.Stream;

/** Categories of processor time, recognised by thread name. */
public enum CpuGroup {
  /** Paints frames and copies them to the window. */
  RENDERER("(QuantumRenderer|Prism).*"),
  /** Styles and lays out the scene, and handles input. */
  WINDOW("(JavaFX|InvokeLater|fx-|frame-clock).*"),
  /** Computes the state from facts, records facts, and carries out commands. */
  CONSOLE("(console-|history-|replay-|policy|drill|fact-|comparison).*"),
  /** Nodes, their network and the client. */
  CLUSTER(".*"),
  /** Compiler, garbage collector, and threads that have ended. */
  MACHINE("");

  private final String threads;

  CpuGroup(String threads) {
    this.threads = threads;
  }

  /** The group of a Java thread. Threads with unknown names belong to the cluster. */
  public static CpuGroup of(String thread) {
    return Stream.of(values())
        .filter(each -> thread.matches(each.threads))
        .findFirst()
        .orElse(CLUSTER);
  }
}
