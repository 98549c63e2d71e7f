package io.lifeboat.console.ui.kit.files;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The platform's file dialogs, which remember the last folder. */
public final class NativeFilePicker implements FilePicker {
  private @Nullable File directory;

  @Override
  public Optional<Path> open(Window owner, String kind, List<String> suffixes) {
    return rememberSelection(chooser(kind, suffixes).showOpenDialog(owner));
  }

  @Override
  public Optional<Path> save(Window owner, String kind, String suffix, String suggested) {
    FileChooser chooser = chooser(kind, List.of(suffix));
    chooser.setInitialFileName(suggested);
    return rememberSelection(chooser.showSaveDialog(owner));
  }

  @Override
  public Optional<Path> chooseFolder(Window owner) {
    return rememberSelection(new DirectoryChooser().showDialog(owner));
  }

  private FileChooser chooser(String kind, List<String> suffixes) {
    FileChooser chooser = new FileChooser();
    chooser.setTitle(kind);
    List<String> patterns = suffixes.stream().map(suffix -> "*" + suffix).toList();
    chooser.getExtensionFilters().add(new ExtensionFilter(kind, patterns));
    if (directory != null && directory.isDirectory()) {
      chooser.setInitialDirectory(directory);
    }
    return chooser;
  }

  private Optional<Path> rememberSelection(@Nullable File file) {
    if (file == null) {
      return Optional.empty();
    }
    directory = file.getParentFile();
    return Optional.of(file.toPath());
  }
}
