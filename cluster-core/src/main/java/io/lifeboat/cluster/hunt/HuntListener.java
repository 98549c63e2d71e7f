package io.lifeboat.cluster.hunt;

import java.io.IOException;

/** Follows a hunt. All methods are called on the thread of {@link Hunt#run}. */
public interface HuntListener {
  /** Called several times a second. */
  void progressed(HuntProgress progress);

  /** A run neither broke nor kept the promises. The reason is in English. */
  void undecided(long seed, String reason);

  /** A new finding, as it was drawn. */
  void found(Finding finding) throws IOException;

  /** A finding has become shorter. */
  void shrank(Finding finding) throws IOException;

  /** A finding has its final form, and its reproductions are counted. */
  void finished(Finding finding) throws IOException;

  /** A run showed the symptom of an earlier finding. It is not shrunk. */
  void foundAgain(Finding finding) throws IOException;
}
