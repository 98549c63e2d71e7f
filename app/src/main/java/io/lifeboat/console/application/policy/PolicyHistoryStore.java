package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.files.UserFile;
import java.io.IOException;
import java.nio.file.Path;

/** Stores the versions of policies. */
final class PolicyHistoryStore {
  /** Fifty texts of 16 KiB, with space for the JSON syntax. */
  private static final int MAX_BYTES = 4 * 1024 * 1024;

  private final UserFile file;

  public PolicyHistoryStore(Path file) {
    this.file = new UserFile(file);
  }

  UserFile.Loaded<PolicyHistory> load() {
    return file.load(PolicyHistoryStore::read, PolicyHistory.none());
  }

  private static PolicyHistory read(Path path) throws IOException, BadScenarioException {
    try {
      return PolicyHistoryJson.read(path.toString(), TextFile.read(path, MAX_BYTES));
    } catch (TextTooLongException e) {
      BadScenarioException invalid = new BadScenarioException(path.toString(), 1, 1, e.phrase());
      invalid.initCause(e);
      throw invalid;
    }
  }

  void save(PolicyHistory history) throws IOException {
    file.save(PolicyHistoryJson.write(history));
  }
}
