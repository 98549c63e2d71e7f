package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.degradation.DegradeSwitches;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** The requests that a goal can be about: those of the shop, or those of one priority. */
public enum RequestGroup {
  CHECKOUT,
  PRODUCT_PAGE,
  SEARCH,
  RECOMMENDATION,
  CRITICAL,
  NORMAL,
  BATCH;

  private static final List<RequestGroup> OF_SHOP =
      List.of(CHECKOUT, PRODUCT_PAGE, SEARCH, RECOMMENDATION);
  private static final KeysByName<RequestGroup> LABELS =
      KeysByName.of(RequestGroup.class, DrillMsg.class, "group-*");

  /** The groups that occur in these requests: the shop's if there are any. */
  public static List<RequestGroup> occurringIn(Requests all) {
    return (all.shop().isEmpty() ? List.of(CRITICAL, NORMAL, BATCH) : OF_SHOP)
        .stream().filter(group -> group.of(all).counts().ended() > 0).toList();
  }

  public Requests of(Requests all) {
    return OF_SHOP.contains(this)
        ? all.only(ShopRequest.valueOf(name()))
        : all.only(RequestPriority.valueOf(name()));
  }

  public boolean hasWrites() {
    return this == CHECKOUT || !OF_SHOP.contains(this);
  }

  public boolean isRefusedBy(DegradeSwitch name) {
    return RequestClass.values().stream()
        .filter(each ->
            OF_SHOP.contains(this)
                ? each.equals(ShopRequest.valueOf(name()).requestClass())
                : each.priority() == RequestPriority.valueOf(name()))
        .anyMatch(each -> DegradeSwitches.causes(name, each, Treatment.SHED));
  }

  public Text label() {
    return LABELS.text(this);
  }
}
