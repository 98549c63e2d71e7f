package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassServer;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import org.jspecify.annotations.Nullable;

/** Resumes an interrupted class, or moves an open one to another address. */
final class AddressBar extends ClassToolbar {
  private final Label advice = Labels.wrapping();
  private final AddressChoice address;
  private final ActionButton listen;
  private final ActionButton copy = new ActionButton("class-copy", this::copyLine);

  AddressBar(InstructorClassController instructor, I18n i18n) {
    super(instructor, i18n);
    setId("class-address-bar");
    advice.setId("class-advice");
    address = new AddressChoice("class-new-address", i18n);
    listen = new ActionButton("class-resume", () -> instructor.resume(address.getValue()));
    Label name = Labels.bound(i18n.bind(ClassMsg.ADDRESS), "muted");
    arrange(advice, advice, name, address, listen, copy);
  }

  private void copyLine() {
    JoinLine line = Objects.requireNonNull(Objects.requireNonNull(instructor.shown()).line());
    Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, line.command()));
    instructor.showStatus(Text.of(ClassMsg.COPIED));
  }

  @Override
  public void requestFocus() {
    address.requestFocus();
  }

  /** Whether no trainee can reach the class until the instructor acts here. */
  boolean isUrgent() {
    return !instructor.isOpen() || instructor.hasLostAddress();
  }

  void show(JoinLine line, @Nullable ClassServer server) {
    address.show(instructor.addresses(), line.host());
    InetAddress chosen = address.getValue();
    boolean possible =
        chosen != null
            && !instructor.isBusy()
            && (server == null || !chosen.equals(server.address()));
    if (server == null) {
      advice.setText(i18n.text(ClassMsg.INTERRUPTED));
      listen.show(i18n, ClassMsg.RESUME_CLASS, ClassMsg.RESUME_CLASS_MEANS, possible);
    } else {
      String usual = server.isLocal() ? i18n.text(ClassMsg.LINE_LOCAL) : "";
      advice.setText(isUrgent() ? i18n.text(ClassMsg.ADDRESS_LOST, line.host()) : usual);
      listen.show(i18n, ClassMsg.MOVE, ClassMsg.MOVE_MEANS, possible);
    }
    copy.show(i18n, ClassMsg.COPY, ClassMsg.COPY_MEANS, true);
    Labels.setShown(copy, !isUrgent());
    Labels.setTroubled(this, isUrgent());
  }
}
