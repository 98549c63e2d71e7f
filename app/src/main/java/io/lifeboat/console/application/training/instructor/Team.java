package io.lifeboat.console.application.training.instructor;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The people who share the cluster of an exercise. Each has a distinct name, and the recording gets
 * their arrivals and departures. Thread-safe; reading takes no lock.
 */
public final class Team {
  /** Includes those who have left, so that they get their name back when they return. */
  private static final int MAX_MEMBERS = 64;

  private final Cluster cluster;
  private final Runnable onChange;
  private final Map<UUID, Member> members = new LinkedHashMap<>();
  private volatile List<String> names = List.of();
  private volatile @Nullable Member local;
  private int unnamed;
  private boolean recording;

  Team(Cluster cluster, Runnable onChange) {
    this.cluster = cluster;
    this.onChange = onChange;
  }

  /** The names of those who are present, in the order of their first arrival. */
  public List<String> names() {
    return names;
  }

  /**
   * Adds a connection. Each call needs one {@link Member#leave}.
   *
   * @param window identifies the person's window across connections
   * @param name as entered, and untrusted; blank when there is none yet
   */
  public synchronized Member join(UUID window, String name) {
    if (members.size() >= MAX_MEMBERS && !members.containsKey(window)) {
      members.values().removeIf(each -> !each.isPresent());
    }
    Member member = members.computeIfAbsent(window, any -> new Member());
    member.connections++;
    member.rename(name);
    return member;
  }

  /** Counts the person at this machine's trainee window from now on, and returns their name. */
  synchronized String joinLocally(String name) {
    Member member = local;
    if (member == null) {
      member = join(UUID.randomUUID(), name);
      local = member;
    } else {
      member.rename(name);
    }
    return member.name();
  }

  /** Null until a trainee has used this machine's trainee window. */
  @Nullable String localName() {
    Member member = local;
    return member == null ? null : member.name();
  }

  /** Trainees can arrive before the cluster accepts entries. */
  synchronized void startRecording() {
    recording = true;
    members.values().forEach(Member::record);
  }

  /** One person. */
  public final class Member {
    private String wanted = "";
    private volatile String name = "";
    private @Nullable String recorded;
    private int connections;

    private Member() {}

    public String name() {
      return name;
    }

    /** Changes the name, unless the new one is blank. */
    public void rename(String entered) {
      synchronized (Team.this) {
        String cleaned = TraineeName.clean(entered);
        String free = name;
        if (!cleaned.isEmpty() && !cleaned.equals(wanted)) {
          wanted = cleaned;
          free = "";
        }
        for (int count = 1; free.isEmpty() || isTaken(free); count++) {
          free = wanted.isEmpty() ? "Trainee " + ++unnamed : numbered(count);
        }
        name = free;
        publish();
      }
    }

    private String numbered(int count) {
      return count == 1 ? wanted : wanted + " " + count;
    }

    public void leave() {
      synchronized (Team.this) {
        connections--;
        publish();
      }
    }

    private boolean isPresent() {
      return connections > 0;
    }

    private boolean isTaken(String other) {
      return members.values().stream()
          .anyMatch(
              each -> !each.equals(this) && each.isPresent() && each.name.equalsIgnoreCase(other));
    }

    private void publish() {
      record();
      List<String> present =
          members.values().stream().filter(Member::isPresent).map(Member::name).toList();
      if (!present.equals(names)) {
        names = present;
        onChange.run();
      }
    }

    /** A new name is submitted under the former one, so that the person is not counted twice. */
    private void record() {
      if (recording && isPresent() && !name.equals(recorded)) {
        cluster.submit(new LogbookCommand.Attend(name, true), Actor.OPERATOR, recorded);
        recorded = name;
      } else if (!isPresent() && recorded != null) {
        cluster.submit(new LogbookCommand.Attend(recorded, false), Actor.OPERATOR);
        recorded = null;
      }
    }
  }
}
