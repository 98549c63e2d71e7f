package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.CustomerExperience.Standing;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Says which of a shop's requests work. There is room for checkout, and for the next most important
 * trouble.
 */
final class ShopHeadline {
  private static final KeysByName<ShopRequest> PLURALS =
      KeysByName.of(ShopRequest.class, ShopMsg.class, "plural-*");

  private ShopHeadline() {}

  /** Empty with another load, and if everything works. */
  static Optional<Text> describe(ConsoleState state) {
    List<CustomerExperience> all =
        CustomerExperience.now(state).stream()
            .filter(each -> each.standing() != Standing.NO_REQUESTS)
            .toList();
    if (all.stream().allMatch(each -> each.standing() == Standing.WORKS)) {
      return Optional.empty();
    }
    Standing first = all.getFirst().standing();
    Text lead = describe(first, all);
    return Optional.of(
        all.stream()
            .map(CustomerExperience::standing)
            .filter(other -> other != first)
            .min(Comparator.comparing(other -> other == Standing.WORKS))
            .map(next -> Wording.joinSentences(lead, describe(next, all)))
            .orElse(lead));
  }

  private static Text describe(Standing standing, List<CustomerExperience> all) {
    List<Text> names =
        all.stream()
            .filter(each -> each.standing() == standing)
            .map(each -> PLURALS.text(each.request()))
            .toList();
    ShopMsg sentence =
        switch (standing) {
          case WORKS, NO_REQUESTS -> ShopMsg.ARE_SERVED;
          case OLD_DATA -> ShopMsg.MAY_BE_OLD;
          case SLOW -> ShopMsg.ARE_SLOW;
          case PARTLY_FAILS -> ShopMsg.SOME_FAIL;
          case NOT_AVAILABLE -> ShopMsg.ARE_NOT_AVAILABLE;
        };
    return Text.of(
            sentence,
            names.size() == ShopRequest.values().length ? Text.of(ShopMsg.PLURAL_ALL) : names)
        .capitalised();
  }
}
