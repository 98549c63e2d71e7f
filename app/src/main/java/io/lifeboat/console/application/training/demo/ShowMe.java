package io.lifeboat.console.application.training.demo;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.SubjectMsg;
import io.lifeboat.console.application.text.Text;

/** The subjects that a user can ask to see. Each is an excerpt of a built-in demonstration. */
public enum ShowMe {
  RETRY_STORM("retry-storm", 4, 12),
  ELECTION("a-leader-dies", 1, 3),
  LOST_QUORUM("a-leader-dies", 1, 9),
  PARTITION("a-network-breaks", 1, 10),
  CORRUPTION("three-mechanisms", 1, 5),
  OVERLOAD("doing-less-on-purpose", 1, 8);

  private static final KeysByName<ShowMe> TITLES =
      KeysByName.of(ShowMe.class, SubjectMsg.class, "show-*");

  private static final KeysByName<ShowMe> SUMMARIES =
      KeysByName.of(ShowMe.class, SubjectMsg.class, "about-*");

  private final String source;
  private final int first;
  private final int last;

  ShowMe(String source, int first, int last) {
    this.source = source;
    this.first = first;
    this.last = last;
  }

  /** "Show me: …" */
  public Text label() {
    return Text.of(SubjectMsg.OFFER, TITLES.text(this));
  }

  /** What happens, and where. */
  public Text description() {
    return Text.of(SubjectMsg.OFFER_LINE, SUMMARIES.text(this));
  }

  public Demo demo() {
    return BuiltInDemos.load(source)
        .excerpt(BilingualText.of(TITLES.text(this).capitalised()), first, last);
  }
}
