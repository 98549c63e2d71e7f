package io.lifeboat.cluster.hunt;

import java.io.IOException;

/** Follows a hunt. All methods are called on the thread of {@link Hunt#run}. */
public interface HuntListener {
  /** Called several times a second. */
  void onProgress(HuntProgress progress);

  /** A run neither broke nor kept the promises. The reason is in English. */
  void onUndecided(long seed, String reason);

  /** A new finding, as it was drawn. */
  void onFound(Finding finding) throws IOException;

  /** A finding has become shorter. */
  void onShrunk(Finding finding) throws IOException;

  /** A finding has its final form, and its reproductions are counted. */
  void onFinished(Finding finding) throws IOException;

  /** A run showed the symptom of an earlier finding. It is not shrunk. */
  void onFoundAgain(Finding finding) throws IOException;
}
