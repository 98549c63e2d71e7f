package io.lifeboat.console.ui.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The platform's file dialogs, which remember the last folder. */
public final class NativeFilePicker implements FilePicker {
  private static final String REPORTS = "*.json";

  private @Nullable File directory;

  @Override
  public Optional<Path> open(Window owner, String kind) {
    FileChooser chooser = chooser();
    chooser
        .getExtensionFilters()
        .add(
            new ExtensionFilter(
                kind,
                Arrays.stream(PolicyLanguage.values()).map(each -> "*" + each.suffix()).toList()));
    return rememberSelection(chooser.showOpenDialog(owner));
  }

  @Override
  public Optional<Path> save(Window owner, String kind, PolicyLanguage language, String suggested) {
    FileChooser chooser = chooser();
    chooser.setInitialFileName(suggested);
    chooser.getExtensionFilters().add(new ExtensionFilter(kind, "*" + language.suffix()));
    return rememberSelection(chooser.showSaveDialog(owner));
  }

  @Override
  public Optional<Path> openReport(Window owner, String kind) {
    FileChooser chooser = chooser();
    chooser.getExtensionFilters().add(new ExtensionFilter(kind, REPORTS));
    return rememberSelection(chooser.showOpenDialog(owner));
  }

  @Override
  public Optional<Path> saveReport(Window owner, String kind, String suggested) {
    FileChooser chooser = chooser();
    chooser.setInitialFileName(suggested);
    chooser.getExtensionFilters().add(new ExtensionFilter(kind, REPORTS));
    return rememberSelection(chooser.showSaveDialog(owner));
  }

  @Override
  public Optional<Path> openWithExtension(Window owner, String kind, String suffix) {
    FileChooser chooser = chooser();
    chooser.getExtensionFilters().add(new ExtensionFilter(kind, "*" + suffix, "*.*"));
    return rememberSelection(chooser.showOpenDialog(owner));
  }

  @Override
  public Optional<Path> saveWithExtension(
      Window owner, String kind, String suffix, String suggested) {
    FileChooser chooser = chooser();
    chooser.setInitialFileName(suggested);
    chooser.getExtensionFilters().add(new ExtensionFilter(kind, "*" + suffix));
    return rememberSelection(chooser.showSaveDialog(owner));
  }

  @Override
  public Optional<Path> chooseFolder(Window owner) {
    return rememberSelection(new DirectoryChooser().showDialog(owner));
  }

  private FileChooser chooser() {
    FileChooser chooser = new FileChooser();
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
