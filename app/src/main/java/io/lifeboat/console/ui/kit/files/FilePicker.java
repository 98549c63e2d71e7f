package io.lifeboat.console.ui.kit.files;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.stage.Window;

/** Asks the user for files. It is an interface because not every platform has a file dialog. */
public interface FilePicker {
  /** The extension that every file has. */
  String ANY_SUFFIX = ".*";

  /**
   * Asks for a file with one of these extensions; empty if cancelled.
   *
   * @param kind the display name of the file type
   */
  Optional<Path> open(Window owner, String kind, List<String> suffixes);

  /** Asks where to save a file with this extension; empty if cancelled. */
  Optional<Path> save(Window owner, String kind, String suffix, String suggested);

  /** Asks for a folder; empty if cancelled. */
  Optional<Path> chooseFolder(Window owner);
}
