package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.scenario.SystemFiles;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemDraftTest {
  @Test
  void draftHasPresentMembersAndNamesThoseWithoutName() {
    SystemDescription system = SystemFiles.exampleWith(3);
    SystemDescription grown = system.withNodeIn(NodeId.of(9), system.sites().getLast());

    SystemDraft draft = SystemDraft.of(grown, Stream.of(1, 3, 4, 5, 9).map(NodeId::of).toList());

    assertThat(draft.sites())
        .extracting(SystemDraft.SiteDraft::nodes)
        .containsExactly("fra-1", "par-1, par-2", "iad-1, vir-9");
    assertThat(draft.check()).isInstanceOf(SystemDraft.Result.Valid.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void untouchedDraftIsItsSystem(int sites) {
    SystemDescription system = SystemFiles.exampleWith(sites);

    assertThat(SystemDraft.of(system).check()).isEqualTo(new SystemDraft.Result.Valid(system));
  }
}
