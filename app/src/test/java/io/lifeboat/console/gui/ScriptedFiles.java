package io.lifeboat.console.gui;

import io.lifeboat.console.ui.kit.files.FilePicker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Answers what the test wants to be chosen: the headless platform has no file dialogs. */
final class ScriptedFiles implements FilePicker {
  @Nullable Path next;
  @Nullable String suggested;
  int asked;

  private Optional<Path> answer() {
    asked++;
    return Optional.ofNullable(next);
  }

  @Override
  public Optional<Path> open(Window owner, String kind, List<String> suffixes) {
    return answer();
  }

  @Override
  public Optional<Path> save(Window owner, String kind, String suffix, String name) {
    suggested = name;
    return answer();
  }

  @Override
  public Optional<Path> chooseFolder(Window owner) {
    return answer();
  }
}
