package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;

/** The names of a kind of fault. Their argument is the targets. */
public final class FaultKindNames {
  private final MessageKey noun;
  private final MessageKey label;

  private FaultKindNames(MessageKey noun, MessageKey label) {
    this.noun = noun;
    this.label = label;
  }

  private FaultKindNames(MessageKey both) {
    this(both, both);
  }

  /** In a sentence: "kill of n2". */
  public static Text noun(FaultKind kind, Collection<NodeId> targets) {
    return Text.of(of(kind).noun, Wording.of(targets));
  }

  /** In the list of active faults: "n2 killed". */
  public static Text label(FaultKind kind, Collection<NodeId> targets) {
    return Text.of(of(kind).label, Wording.of(targets));
  }

  private static FaultKindNames of(FaultKind kind) {
    return switch (kind) {
      case KILL -> new FaultKindNames(FactsMsg.FAULT_KILL, NemesisMsg.LEDGER_KILL);
      case FREEZE -> new FaultKindNames(FactsMsg.FAULT_FREEZE, NemesisMsg.LEDGER_FREEZE);
      case ISOLATE -> new FaultKindNames(FactsMsg.FAULT_ISOLATE, NemesisMsg.LEDGER_ISOLATE);
      case PARTITION ->
          new FaultKindNames(FactsMsg.FAULT_PARTITION, NemesisMsg.LEDGER_PARTITION_OF);
      case BRIDGE -> new FaultKindNames(FactsMsg.FAULT_BRIDGE, NemesisMsg.LEDGER_BRIDGE);
      case MAJORITIES_RING -> new FaultKindNames(FactsMsg.FAULT_RING, NemesisMsg.LEDGER_RING);
      case LINKS -> new FaultKindNames(FactsMsg.FAULT_LINKS, NemesisMsg.LEDGER_LINKS);
      case HOLD -> new FaultKindNames(FactsMsg.FAULT_HOLD, NemesisMsg.LEDGER_HOLD_OF);
      case MESSAGE -> new FaultKindNames(FactsMsg.FAULT_MESSAGE, NemesisMsg.LEDGER_MESSAGE);
      case STEP_DOWN -> new FaultKindNames(FactsMsg.FAULT_STEP_DOWN, NemesisMsg.LEDGER_STEP_DOWN);
      case FORCE_ELECTION ->
          new FaultKindNames(FactsMsg.FAULT_FORCE_ELECTION, NemesisMsg.LEDGER_FORCE_ELECTION);
      case SPLIT_VOTE ->
          new FaultKindNames(FactsMsg.FAULT_SPLIT_VOTE, NemesisMsg.LEDGER_SPLIT_VOTE);
      case FLAP_LEADER -> new FaultKindNames(FactsMsg.FAULT_FLAP, NemesisMsg.TYPE_FLAP);
      case LOAD_BURST -> new FaultKindNames(FactsMsg.FAULT_BURST, NemesisMsg.TYPE_BURST);
      case OVERLOAD -> new FaultKindNames(FactsMsg.FAULT_OVERLOAD, NemesisMsg.TYPE_OVERLOAD);
      case SLOW_CLIENT ->
          new FaultKindNames(FactsMsg.FAULT_SLOW_CLIENT, NemesisMsg.TYPE_SLOW_CLIENT);
      case HOT_KEY -> new FaultKindNames(FactsMsg.FAULT_HOT_KEY, NemesisMsg.TYPE_HOT_KEY);
      case FILES -> new FaultKindNames(DetectionMsg.FAULT_FILES);
      case STATE -> new FaultKindNames(DetectionMsg.FAULT_STATE);
      case WRONG_APPLY -> new FaultKindNames(DetectionMsg.FAULT_WRONG_APPLY);
      case WIPED_DISK -> new FaultKindNames(SurroundingsMsg.FAULT_WIPED_DISK);
      case SLOW_DISK -> new FaultKindNames(SurroundingsMsg.FAULT_SLOW_DISK);
      case MEMORY -> new FaultKindNames(SurroundingsMsg.FAULT_MEMORY);
      case DISK -> new FaultKindNames(SurroundingsMsg.FAULT_DISK);
      case CLOCK -> new FaultKindNames(SurroundingsMsg.FAULT_CLOCK);
      case CERTIFICATE -> new FaultKindNames(SurroundingsMsg.FAULT_CERTIFICATE);
      case KEY -> new FaultKindNames(SurroundingsMsg.FAULT_KEY);
      case CONNECTIONS -> new FaultKindNames(SurroundingsMsg.FAULT_CONNECTIONS);
      case QUOTA -> new FaultKindNames(SurroundingsMsg.FAULT_QUOTA);
      case STRANGER -> new FaultKindNames(SurroundingsMsg.FAULT_STRANGER);
    };
  }
}
