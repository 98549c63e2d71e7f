package io.lifeboat.console.application.state;

import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.CustomerExperience.Standing;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One request of the shop, now and before the last change. With another load, it stands for its
 * priority.
 */
public record CustomerCard(
    ShopRequest request, Optional<CustomerExperience> now, Optional<CustomerExperience> before) {

  /** Always one for each request, in the same order. */
  public static List<CustomerCard> allOf(ConsoleState state) {
    boolean isShop = CustomerExperience.isShop(state);
    List<CustomerExperience> now =
        isShop ? CustomerExperience.now(state) : CustomerExperience.byPriority(state);
    List<CustomerExperience> before =
        isShop
            ? CustomerExperience.beforeLastChange(state)
            : CustomerExperience.byPriorityBeforeLastChange(state);
    return Stream.of(ShopRequest.values())
        .map(each -> new CustomerCard(each, find(each, now), find(each, before)))
        .toList();
  }

  private static Optional<CustomerExperience> find(
      ShopRequest request, List<CustomerExperience> all) {
    return all.stream()
        .filter(each -> each.request() == request && each.standing() != Standing.NO_REQUESTS)
        .findAny();
  }

  public Text nameInShop() {
    return CustomerExperience.nameOf(request);
  }

  public RequestPriority priority() {
    return request.requestClass().priority();
  }

  /** A search shares its priority with the product page, so another load has no card for it. */
  public boolean isOnlyInShop() {
    return request == ShopRequest.SEARCH;
  }
}
