package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The check finds planted false sentences about clients, copies and the tolerance level. */
class BandClaimsTest {
  @ParameterizedTest
  @EnumSource(Language.class)
  void findsOnlyFalseClaims(Language language) {
    I18n i18n = new I18n(language);
    ConsoleState state = Facts.healthy(3).load(4, Served.REFUSED).state();
    List<String> planted =
        List.of(
            i18n.text(HeadlineMsg.CLIENTS_SERVED),
            i18n.text(HeadlineMsg.CLIENTS_SERVED_AGAIN, 2),
            i18n.text(HeadlineMsg.CLIENTS_STALE),
            i18n.text(HeadlineMsg.CLIENTS_SHARE, 50),
            i18n.text(HeadlineMsg.CLIENTS_WAITING),
            i18n.text(HeadlineMsg.CLIENTS_WAITING_AND_MISSED),
            i18n.text(HeadlineMsg.CLIENTS_READS_ONLY),
            i18n.text(HeadlineMsg.CLIENTS_NOT_KNOWN),
            i18n.text(HeadlineMsg.CLIENTS_IDLE),
            i18n.text(HeadlineMsg.INTACT_COPIES, 1),
            i18n.text(HeadlineMsg.LOW_TOLERANCE, DegradationFormatter.of(ToleranceLevel.LOW)));

    assertThat(BandClaims.falseAmong(planted, state, i18n)).hasSameSizeAs(planted);
    assertThat(
            BandClaims.falseAmong(List.of(i18n.text(Headline.of(state).sentence())), state, i18n))
        .isEmpty();
  }
}
