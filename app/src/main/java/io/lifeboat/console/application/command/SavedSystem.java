package io.lifeboat.console.application.command;

import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;

/** The file in which the user keeps a system. Its methods block. */
public record SavedSystem(Path file) {
  public SystemDraft.Result read() {
    try {
      return new SystemDraft.Result.Valid(SystemFiles.load(file));
    } catch (IOException e) {
      return new SystemDraft.Result.Invalid(Text.of(SiteMsg.NOT_OPENED, FileErrorText.of(e)));
    } catch (BadScenarioException e) {
      return new SystemDraft.Result.Invalid(
          Text.of(SiteMsg.NOT_OPENED, Phrases.toText(e.phrase())));
    }
  }

  /** Returns what to tell the user. */
  public Text write(SystemDescription system) {
    try {
      AtomicFile.write(file, SystemFormat.write(system));
      return Text.of(SiteMsg.SAVED, String.valueOf(file.getFileName()));
    } catch (IOException e) {
      return Text.of(SiteMsg.NOT_SAVED, FileErrorText.of(e));
    }
  }
}
