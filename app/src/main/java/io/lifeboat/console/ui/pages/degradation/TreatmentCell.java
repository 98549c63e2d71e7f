package io.lifeboat.console.ui.pages.degradation;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** How one class of requests is handled, and what has happened to them. */
final class TreatmentCell extends VBox {

  private final I18n i18n;
  private final RequestClass request;
  private final Label name = Labels.wrapping("treatment-word");
  private final Label word = Labels.wrapping("treatment-word");
  private final Label rate = Labels.wrapping("treatment-rate");
  private final Label cause = Labels.wrapping("treatment-cause");
  private final Tooltip whole = new Tooltip();
  private @Nullable Treatment shown;

  TreatmentCell(RequestClass request, I18n i18n) {
    this.i18n = i18n;
    this.request = request;
    String id = kebabCase(request.kind()) + "-" + kebabCase(request.priority());
    word.setId("treatment-" + id);
    rate.setId("rate-" + id);
    cause.setId("cause-" + id);
    getChildren().addAll(name, word, rate, cause);
    setMinWidth(0);
    Tooltip.install(this, whole);
  }

  /**
   * Updates the cell.
   *
   * @param rates null without requests
   */
  void show(ClassTreatment of, @Nullable RequestRates rates, boolean isShop) {
    Labels.showOrHide(
        name, i18n, CustomerExperience.nameOf(request).filter(_ -> isShop).orElse(null));
    if (of.treatment() != shown) {
      shown = of.treatment();
      word.setGraphic(new FontIcon(icon(of.treatment())));
      getStyleClass().setAll("treatment", kebabCase(of.treatment()));
    }
    Text what = DegradationFormatter.of(of.treatment());
    Text reason = DegradationFormatter.of(of.cause());
    boolean plain =
        of.treatment() == Treatment.FULL
            && (of.cause() == TreatmentCause.POLICY || of.cause() == TreatmentCause.ADMIN);
    word.setText(i18n.text(what));
    rate.setText(
        rates == null
            ? "–"
            : i18n.text(DegradationPanelMsg.CELL_RATE, rates.served(), rates.ended()));
    cause.setText(plain ? "" : i18n.text(reason));
    String said =
        i18n.text(
            DegradationPanelMsg.CELL,
            DegradationFormatter.of(of.kind(), of.priority()),
            what,
            reason);
    word.setAccessibleText(said);
    whole.setText(
        rates == null
            ? said
            : said
                + "\n"
                + i18n.text(
                    DegradationPanelMsg.CELL_RATES,
                    rates.served(),
                    rates.stale(),
                    rates.refused(),
                    rates.timedOut()));
  }

  private static Ikon icon(Treatment treatment) {
    return switch (treatment) {
      case FULL -> MaterialDesignC.CHECK;
      case STALE_READ -> MaterialDesignH.HISTORY;
      case QUEUED -> MaterialDesignT.TIMER_SAND;
      case READ_ONLY -> MaterialDesignP.PENCIL_OFF;
      case SHED -> MaterialDesignC.CANCEL;
    };
  }
}
