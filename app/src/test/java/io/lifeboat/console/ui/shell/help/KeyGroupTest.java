package io.lifeboat.console.ui.shell.help;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.ui.kit.keys.ShellCommand;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyGroupTest {
  @Test
  void listsKeyOfEveryCommand() {
    List<String> listed =
        KeyGroup.columns(false).stream()
            .flatMap(List::stream)
            .flatMap(group -> group.keys().stream())
            .flatMap(key -> key.each().stream())
            .toList();

    assertThat(
            Stream.of(ShellCommand.values())
                .filter(it -> !it.keys().isEmpty() && !listed.contains(it.keys())))
        .isEmpty();
  }
}
