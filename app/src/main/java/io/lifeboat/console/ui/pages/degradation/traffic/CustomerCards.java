package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerCard;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.CustomerExperience.Standing;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What a customer gets of each request, now and before the last change. */
final class CustomerCards extends VBox {
  private static final PseudoClass FAILS = PseudoClass.getPseudoClass("fails");

  private final I18n i18n;
  private final Label title = Labels.withId(Labels.plain("kit-title"), "customer-title");
  private final GridPane grid = Boxes.styled(new GridPane(), "customer-grid");
  private final List<RequestCard> cards =
      Stream.of("critical", "normal", "search", "batch").map(RequestCard::new).toList();
  private int columns = cards.size();

  CustomerCards(I18n i18n) {
    this.i18n = i18n;
    setId("customer-cards");
    grid.getChildren().addAll(cards);
    getChildren().addAll(title, grid);
  }

  void setColumns(int count) {
    columns = count;
    int place = 0;
    for (RequestCard card : cards) {
      GridPane.setConstraints(card, place % columns, place / columns);
      place += card.isVisible() ? 1 : 0;
    }
  }

  void show(ConsoleState state) {
    boolean isShop = CustomerExperience.isShop(state);
    title.setText(i18n.text(isShop ? ShopMsg.TITLE : ShopMsg.TITLE_OTHER_LOAD));
    List<CustomerCard> contents = CustomerCard.allOf(state);
    for (int i = 0; i < cards.size(); i++) {
      cards.get(i).show(isShop, contents.get(i));
    }
    setColumns(columns);
  }

  private final class RequestCard extends VBox {
    private final Label name = Labels.plain("customer-name");
    private final Label value = Labels.plain("customer-value");
    private final Label earlier = Labels.plain("customer-before");

    RequestCard(String subject) {
      value.setId(subject + "-served");
      earlier.setId(value.getId() + "-before");
      getStyleClass().add("customer-card");
      getChildren().addAll(name, value, earlier);
      GridPane.setHgrow(this, Priority.ALWAYS);
    }

    void show(boolean isShop, CustomerCard card) {
      Labels.setShown(this, isShop || !card.isOnlyInShop());
      name.setText(
          i18n.text(
              isShop ? card.nameInShop() : DegradationFormatter.of(card.priority()).capitalised()));
      Optional<CustomerExperience> gets = card.now();
      value.setText(
          i18n.text(gets.map(CustomerExperience::describe).orElse(Text.of(ShopMsg.NO_REQUESTS))));
      earlier.setText(
          card.before().map(was -> i18n.text(ShopMsg.BEFORE, was.describe())).orElse(""));
      Standing standing = gets.map(CustomerExperience::standing).orElse(Standing.WORKS);
      Labels.setTroubled(this, standing != Standing.WORKS);
      pseudoClassStateChanged(FAILS, !standing.isServed());
    }
  }
}
