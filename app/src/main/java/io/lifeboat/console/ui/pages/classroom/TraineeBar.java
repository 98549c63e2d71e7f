package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.Roster;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;

/** Helps the selected trainees: shows a console, or sends a message. */
final class TraineeBar extends ClassToolbar {
  private final TextField message = new TextField();
  private final ActionButton watch;
  private final ActionButton sendSelected = new ActionButton("class-send-one", () -> send(false));
  private final ActionButton sendAll = new ActionButton("class-send-all", () -> send(true));

  private List<ClassRow> selected = List.of();

  TraineeBar(InstructorClassController instructor, I18n i18n) {
    super(instructor, i18n);
    watch = new ActionButton("class-watch", () -> instructor.watch(selected.getFirst()));
    message.setId("class-message");
    Inputs.setPrompt(message, i18n.bind(ClassMsg.MESSAGE));
    message.setTextFormatter(
        new TextFormatter<String>(change ->
            change.getControlNewText().length() <= Roster.MAX_NOTICE_CHARS ? change : null));
    arrange(message, watch, message, sendSelected, sendAll);
  }

  private void send(boolean toAll) {
    List<Integer> seats = selected.stream().map(ClassRow::seat).toList();
    roster().send(message.getText().strip(), seat -> toAll || seats.contains(seat));
    message.clear();
    instructor.showStatus(Text.of(ClassMsg.SENT));
  }

  void show(boolean open, List<ClassRow> selectedRows) {
    selected = selectedRows;
    boolean hasMessage = !message.getText().isBlank();
    boolean recorded = selected.size() == 1 && selected.getFirst().recording() != null;
    ClassMsg sending = hasMessage ? ClassMsg.SEND_MEANS : ClassMsg.SEND_EMPTY;
    watch.show(
        i18n, ClassMsg.WATCH, recorded ? ClassMsg.WATCH_MEANS : ClassMsg.WATCH_NOTHING, recorded);
    sendSelected.show(
        i18n,
        ClassMsg.SEND_ONE,
        selected.isEmpty() ? ClassMsg.SELECT_ONE : sending,
        hasMessage && !selected.isEmpty());
    sendAll.show(i18n, ClassMsg.SEND_ALL, sending, hasMessage);
    Stream.of(message, sendSelected, sendAll).forEach(part -> Labels.setShown(part, open));
  }
}
