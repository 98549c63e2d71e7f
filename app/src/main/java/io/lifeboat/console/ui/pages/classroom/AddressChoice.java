package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import javafx.scene.control.ComboBox;
import org.jspecify.annotations.Nullable;

/** Chooses one of this machine's addresses. */
final class AddressChoice extends ComboBox<InetAddress> {
  private @Nullable String preferred;

  AddressChoice(String id, I18n i18n) {
    setId(id);
    accessibleTextProperty().bind(i18n.bind(ClassMsg.ADDRESS));
    Converters.follow(this, i18n, one -> name(one, i18n));
  }

  private static String name(InetAddress one, I18n i18n) {
    return one.isLoopbackAddress()
        ? i18n.text(ClassMsg.ADDRESS_LOCAL, one.getHostAddress())
        : one.getHostAddress();
  }

  /**
   * Offers these addresses, of which the first is loopback.
   *
   * @param last the class's last address, or null. If it has gone, another network's is suggested
   */
  void show(List<InetAddress> addresses, @Nullable String last) {
    if (addresses.isEmpty() || (getItems().equals(addresses) && Objects.equals(last, preferred))) {
      return;
    }
    preferred = last;
    InetAddress wanted = last == null ? getValue() : InetAddress.ofLiteral(last);
    getItems().setAll(addresses);
    if (wanted != null && addresses.contains(wanted)) {
      setValue(wanted);
    } else {
      boolean local = last == null || wanted == null || wanted.isLoopbackAddress();
      setValue(local ? addresses.getFirst() : addresses.getLast());
    }
  }
}
