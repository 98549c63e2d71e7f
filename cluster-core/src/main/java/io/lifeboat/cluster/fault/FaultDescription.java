package io.lifeboat.cluster.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.FaultKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What scenarios, the form, the plan, drills and the hunt need to know about a fault. The methods
 * of the {@link Builder} explain the components.
 */
public record FaultDescription(
    String word,
    Description command,
    FaultKind kind,
    List<FaultCapability> needs,
    @Nullable Explanation ifActive,
    boolean awaitsNode,
    Harm harm,
    @Nullable CommandKind undo,
    @Nullable Defect defect,
    @Nullable String diagnosis,
    boolean isDrafted,
    int huntWeight) {

  public FaultDescription {
    needs = List.copyOf(needs);
  }

  /** What an active fault does. Of two steps that help equally, the plan ends the earlier first. */
  public enum Harm {
    /** Its nodes do not run. */
    STOPS_NODES,
    /** Its nodes may run, but nothing can be promised of them. */
    DISTURBS_NODES,
    DISTURBS_LINKS,
    /** Clients may suffer, however well the nodes work. */
    DISTURBS_SERVICE,
    /** Clients are served in spite of it. */
    NONE
  }

  /** The part of a replica that stays wrong until it is repaired. */
  public enum Defect {
    FILES,
    STORE,
    MEMORY
  }

  /** Collects a description. Every part that a method sets is optional. */
  public static final class Builder {
    private final Class<? extends Command> type;
    private final Targets targets;
    private final FaultKind kind;
    private @Nullable Family family;
    private List<Parameter> parameters = List.of();
    private List<Precondition> preconditions = List.of();
    private Effect effect = Effect.NONE;
    private List<FaultCapability> needs = List.of();
    private @Nullable Explanation ifActive;
    private boolean awaitsNode;
    private Harm harm;
    private @Nullable CommandKind undo;
    private @Nullable Defect defect;
    private @Nullable String diagnosis;
    private boolean isDrafted = true;
    private int huntWeight = 1;

    Builder(Class<? extends Command> type, Targets targets, FaultKind kind) {
      this.type = type;
      this.kind = kind;
      this.defect =
          kind.damagesMemory() ? Defect.MEMORY : kind.damagesFiles() ? Defect.FILES : null;
      this.targets = targets;
      this.harm = targets.isNode() ? Harm.DISTURBS_NODES : Harm.DISTURBS_SERVICE;
    }

    /** Its group in the form. Without one, the form does not offer it. */
    public Builder in(Family group) {
      family = group;
      return this;
    }

    /** Its numbers, in the order of their fields in the form and of the arguments of its texts. */
    public Builder takes(Parameter... numbers) {
      parameters = List.of(numbers);
      return this;
    }

    /** When it is possible. This also decides which roles a step can name as its target. */
    public Builder when(Precondition... conditions) {
      preconditions = List.of(conditions);
      return this;
    }

    /** What it does to the quorum, for the preview. */
    public Builder effect(Effect onQuorum) {
      effect = onQuorum;
      return this;
    }

    /** It is not offered where one of these is missing, and the first one gives the reason. */
    public Builder needs(FaultCapability... capabilities) {
      needs = List.of(capabilities);
      return this;
    }

    /** It is refused while its target already has it. */
    public Builder once() {
      return once(Explanation.FAULT_ALREADY_ACTIVE);
    }

    /** Like {@link #once()}, with another reason that takes the target. */
    public Builder once(Explanation reason) {
      ifActive = reason;
      return this;
    }

    /** Its outcome needs the node's answer, so it is not known if the node ends first. */
    public Builder awaitsNode() {
      awaitsNode = true;
      return this;
    }

    /** For the plan. By default it disturbs its node, or the service if it has none. */
    public Builder harm(Harm whileActive) {
      harm = whileActive;
      return this;
    }

    /** The command on its node that the plan advises. By default it reverts the fault. */
    public Builder undoneBy(CommandKind command) {
      undo = command;
      return this;
    }

    /** Its damage is in the database, whose hash shows it. Otherwise its kind says where it is. */
    public Builder damagesStore() {
      defect = Defect.STORE;
      return this;
    }

    /** The right answer in a drill: the word of a {@code MalfunctionKind}. */
    public Builder diagnosedAs(String malfunction) {
      diagnosis = malfunction;
      return this;
    }

    /** A drill that is drafted from a recording leaves it out. */
    public Builder notDrafted() {
      isDrafted = false;
      return this;
    }

    /** How often the hunt draws it among similar moves: 1 by default, and 0 for never. */
    public Builder huntWeight(int weight) {
      huntWeight = weight;
      return this;
    }

    FaultDescription build() {
      Description command =
          new Description(type, targets, family, parameters, preconditions, effect);
      return new FaultDescription(
          type.getAnnotation(JsonTypeName.class).value(),
          command,
          kind,
          needs,
          ifActive,
          awaitsNode,
          harm,
          undo,
          defect,
          diagnosis,
          isDrafted,
          huntWeight);
    }
  }
}
