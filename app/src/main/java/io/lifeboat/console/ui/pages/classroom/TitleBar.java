package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.Label;

/** The title of a class, how many trainees it has, and the buttons that save and end it. */
final class TitleBar extends ClassToolbar {
  private final FilePicker files;
  private final Confirmation confirmation;
  private final Label summary = Labels.wrapping("muted");
  private final ActionButton save = new ActionButton("class-save", this::saveResults);
  private final ActionButton end = new ActionButton("class-end", this::end);
  private final ActionButton back;

  TitleBar(
      InstructorClassController instructor,
      FilePicker files,
      Confirmation confirmation,
      I18n i18n) {
    super(instructor, i18n);
    this.files = files;
    this.confirmation = confirmation;
    back = new ActionButton("class-back", instructor::dismiss);
    summary.setId("class-summary");
    arrange(
        summary, Labels.bound(i18n.bind(ClassMsg.PAGE), "page-title"), summary, save, end, back);
  }

  private void saveResults() {
    files
        .chooseFolder(getScene().getWindow())
        .ifPresent(folder -> instructor.saveResults(folder, Messages.of(i18n.language())));
  }

  private void end() {
    List<String> outstanding = roster().outstanding();
    confirmation.ask(
        outstanding.isEmpty()
            ? Text.of(ClassMsg.END_ASK)
            : Text.of(ClassMsg.END_ASK_BUSY, outstanding),
        ClassMsg.END,
        instructor::end);
  }

  @Override
  public void requestFocus() {
    save.requestFocus();
  }

  void show(InstructorClassController.Shown shown, List<ClassRow> rows) {
    if (!shown.isOpen()) {
      summary.setText(shown.roster().folder().date());
    } else if (rows.isEmpty()) {
      summary.setText(i18n.text(ClassMsg.SUMMARY_NONE));
    } else {
      summary.setText(
          i18n.text(
              ClassMsg.SUMMARY,
              rows.stream().filter(ClassRow::connected).count(),
              rows.size(),
              rows.stream().filter(ClassRow::isDone).count()));
    }
    save.show(i18n, ClassMsg.SAVE, ClassMsg.SAVE_MEANS, !instructor.isBusy());
    end.show(i18n, ClassMsg.END, ClassMsg.END_MEANS, !instructor.isBusy());
    back.show(i18n, ClassMsg.BACK, ClassMsg.BACK_MEANS, !instructor.isBusy());
    Labels.setShown(end, !shown.hasEnded());
    Labels.setShown(back, !shown.isOpen());
  }
}
