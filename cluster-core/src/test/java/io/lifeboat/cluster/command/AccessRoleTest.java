package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessRoleTest {
  /**
   * A new command has the role of its family. This list makes its author confirm that role.
   * FaultsTest has the faults.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          VIEWER     | 'client-read find-keys local-read inspect-log inspect-records'
          OPERATOR   | 'start stop restart rolling-restart transfer-leadership compact workload
                        client-write add-node remove-node replace-node recover-quorum fence-site
                     set-lease start-worker raise-token confirm-program
                        start-with-flags scrub compare-replicas delete-old-load
                        rebuild repair-records back-up verify-backup restore-backup
                        renew-certificates switch force-switch choose-level activate-policy
                        set-tolerance note act-on-alarm take-hint diagnose end-drill unfreeze attend'
          INSTRUCTOR | 'rejoin revert heal-all rearm pause-clock resume-clock step-clock set-speed begin-drill begin-malfunction give-cue
                        housekeeping hold reference-plays final-score start-workers remove-workers'
          """)
  void everyCommandRequiresItsListedRole(AccessRole role, String commands) {
    assertThat(
            records(Command.class)
                .filter(type -> !NemesisCommand.Inject.class.isAssignableFrom(type))
                .filter(type -> blank(type).requiredRole() == role)
                .map(type -> type.getAnnotation(JsonTypeName.class).value()))
        .containsExactlyInAnyOrder(commands.split("\\s+"));
  }

  @Test
  void roleIncludesTheRolesBeforeIt() {
    Command read = new OperatorCommand.ClientRead("k", null);
    Command backUp = new OperatorCommand.BackUp();
    Command fault = new NemesisCommand.SplitVote(0);

    assertThat(AccessRole.VIEWER.refusal(read)).isEmpty();
    assertThat(AccessRole.VIEWER.refusal(backUp)).contains(Explanation.NEEDS_OPERATOR);
    assertThat(AccessRole.OPERATOR.refusal(backUp)).isEmpty();
    assertThat(AccessRole.OPERATOR.refusal(fault)).contains(Explanation.NEEDS_INSTRUCTOR);
    assertThat(AccessRole.INSTRUCTOR.refusal(read)).isEmpty();
    assertThat(AccessRole.INSTRUCTOR.refusal(fault)).isEmpty();
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(AccessRoleTest::records);
  }

  private static Command blank(Class<?> type) {
    Class<?>[] types =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class[]::new);
    try {
      Constructor<?> canonical = type.getConstructor(types);
      return (Command) canonical.newInstance(Stream.of(types).map(AccessRoleTest::empty).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type.getName(), e);
    }
  }

  private static @Nullable Object empty(Class<?> type) {
    if (type == Set.class) {
      return Set.of();
    }
    // A new array holds the default value of its type.
    return type == List.class ? List.of() : Array.get(Array.newInstance(type, 1), 0);
  }
}
