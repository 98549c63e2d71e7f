package io.lifeboat.console.ui.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import java.nio.file.Path;
import java.util.Optional;
import javafx.stage.Window;

/** Asks the user for files. It is an interface because not every platform has a file dialog. */
public interface FilePicker {
  /**
   * Asks for a file to open; empty if cancelled.
   *
   * @param kind the display name of the file type
   */
  Optional<Path> open(Window owner, String kind);

  /** Asks where to save; empty if cancelled. */
  Optional<Path> save(Window owner, String kind, PolicyLanguage language, String suggested);

  /** Asks for a JSON report to open; empty if cancelled. */
  Optional<Path> openReport(Window owner, String kind);

  /** Asks where to save a JSON report; empty if cancelled. */
  Optional<Path> saveReport(Window owner, String kind, String suggested);

  /** Asks for a file with this extension; empty if cancelled. */
  Optional<Path> openWithExtension(Window owner, String kind, String suffix);

  /** Asks where to save a file with this extension; empty if cancelled. */
  Optional<Path> saveWithExtension(Window owner, String kind, String suffix, String suggested);

  /** Asks for a folder; empty if cancelled. */
  Optional<Path> chooseFolder(Window owner);
}
