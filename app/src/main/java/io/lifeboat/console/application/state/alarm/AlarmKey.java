package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** The identity of an alarm: there is one alarm of a kind for each subject. */
public record AlarmKey(AlarmKind kind, AlarmSubject subject) {

  static AlarmKey cluster(AlarmKind kind) {
    return new AlarmKey(kind, new AlarmSubject.Cluster());
  }

  /** A stable name, such as "replica-lagging/n3". */
  public String id() {
    return kind.id() + "/" + subject.id();
  }

  /** The title of its kind for its subject. */
  public Text title() {
    return kind.title(subject);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof AlarmKey key && kind == key.kind && subject.equals(key.subject));
  }

  @Override
  public int hashCode() {
    return 31 * kind.hashCode() + subject.hashCode();
  }

  @Override
  public String toString() {
    return id();
  }
}
