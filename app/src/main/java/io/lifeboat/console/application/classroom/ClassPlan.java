package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The drills that the instructor has started, and for whom.
 *
 * @param ended the number of the last round that the instructor has ended, or 0
 */
public record ClassPlan(List<Round> rounds, int ended) {
  private static final String FILE = "plan.json";

  public ClassPlan {
    rounds = List.copyOf(rounds);
  }

  /**
   * One start of a drill.
   *
   * @param number counted from 1
   * @param seats empty if the drill is for all, including those who join later
   */
  public record Round(int number, Drill drill, long seed, Set<Integer> seats) {
    public Round {
      seats = Set.copyOf(seats);
    }
  }

  record Saved(List<SavedRound> rounds, int ended) {}

  record SavedRound(String drill, long seed, Set<Integer> seats) {}

  static ClassPlan read(ClassFolder folder) throws IOException {
    Saved saved = folder.read(FILE, Saved.class).orElseGet(() -> new Saved(List.of(), 0));
    ClassPlan plan = new ClassPlan(List.of(), saved.ended());
    try {
      for (SavedRound round : saved.rounds()) {
        plan = plan.with(DrillParser.parse(FILE, round.drill()), round.seed(), round.seats());
      }
    } catch (BadScenarioException e) {
      throw new IOException(e.getMessage(), e);
    }
    return plan;
  }

  void write(ClassFolder folder) throws IOException {
    List<SavedRound> saved =
        rounds.stream()
            .map(round -> new SavedRound(round.drill().text(), round.seed(), round.seats()))
            .toList();
    folder.write(FILE, new Saved(saved, ended));
  }

  ClassPlan with(Drill drill, long seed, Set<Integer> seats) {
    Round next = new Round(rounds.size() + 1, drill, seed, seats);
    return new ClassPlan(Stream.concat(rounds.stream(), Stream.of(next)).toList(), ended);
  }

  ClassPlan withAllEnded() {
    return new ClassPlan(rounds, rounds.size());
  }

  /** The latest round, for whichever trainees it was started. */
  public Optional<Round> latest() {
    return rounds.reversed().stream().findFirst();
  }

  /** The latest round that includes this seat. */
  Optional<Round> roundOf(int seat) {
    return rounds.reversed().stream()
        .filter(round -> round.seats().isEmpty() || round.seats().contains(seat))
        .findFirst();
  }

  Round round(int number) throws ProtocolException {
    if (number < 1 || number > rounds.size()) {
      throw new ProtocolException("no round " + number);
    }
    return rounds.get(number - 1);
  }

  public boolean hasEnded(Round round) {
    return round.number() <= ended;
  }

  /** Whether the drill's title would give an answer away to a trainee who may still be playing. */
  public boolean conceals(Drill drill) {
    if (!drill.hidesTitle()) {
      return false;
    }
    for (Round round : rounds.reversed()) {
      if (round.drill().id().equals(drill.id())) {
        return !hasEnded(round);
      }
      if (round.seats().isEmpty()) {
        return false;
      }
    }
    return false;
  }

  /** The title that the class may see on a projector. */
  public BilingualText titleOf(Drill drill) {
    return conceals(drill) ? drill.titleWhilePlayed() : drill.title();
  }

  /** Each drill once, in the order of its first start. */
  public List<Drill> drills() {
    Map<String, Drill> drills = new LinkedHashMap<>();
    rounds.forEach(round -> drills.putIfAbsent(round.drill().id(), round.drill()));
    return List.copyOf(drills.values());
  }
}
