package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.ResponsiveColumns;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.Node;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The forms that open and join a class, and the list of past classes. */
final class ClassStartView extends BorderPane {
  private static final double LEAST_COLUMN = 320;

  private final InstructorClassController instructor;
  private final TraineeClassController trainee;
  private final DrillController drills;
  private final I18n i18n;

  private final AddressChoice address;
  private final PastClassList past;
  private final ActionButton open;
  private final Label openNote = Labels.wrapping("drill-wrong");
  private final TextField line = new TextField();
  private final TextField name = new TextField();
  private final ActionButton join;
  private final ActionButton leave;
  private final Label joinNote = Labels.wrapping("drill-state");
  private String offeredName = "";

  ClassStartView(
      InstructorClassController instructor,
      TraineeClassController trainee,
      DrillController drills,
      I18n i18n) {
    this.instructor = instructor;
    this.trainee = trainee;
    this.drills = drills;
    this.i18n = i18n;
    address = new AddressChoice("class-address", i18n);
    past = new PastClassList(instructor, i18n);
    open = new ActionButton("class-open", () -> instructor.open(address.getValue()));
    join = new ActionButton("class-join", this::join);
    leave = new ActionButton("class-leave", trainee::leave);
    HBox head = Boxes.row("page-head", Labels.bound(i18n.bind(ClassMsg.PAGE), "page-title"));
    VBox teach = Boxes.column("class-column", createOpenForm(), past);
    Region forms = new ResponsiveColumns(LEAST_COLUMN, createJoinForm(), teach);
    forms.getStyleClass().add("drill-columns");
    ScrollPane scroll = LiveScrollPane.vertical(forms, "on-ground");
    setTop(head);
    setCenter(scroll);
  }

  private Region createOpenForm() {
    address.setMaxWidth(Double.MAX_VALUE);
    openNote.setId("class-open-note");
    return card(
        ClassMsg.TEACH,
        ClassMsg.TEACH_ABOUT,
        field(ClassMsg.ADDRESS, address),
        Labels.bound(i18n.bind(ClassMsg.ADDRESS_HINT), "muted"),
        new HBox(open),
        openNote);
  }

  private Region createJoinForm() {
    line.setId("class-join-line");
    line.setText(trainee.typedLine());
    line.setOnAction(e -> join());
    name.setId("class-join-name");
    name.setOnAction(e -> join());
    joinNote.setId("class-join-note");
    return card(
        ClassMsg.JOIN_HEADING,
        ClassMsg.JOIN_ABOUT,
        field(ClassMsg.JOIN_LINE, line),
        field(ClassMsg.JOIN_NAME, name),
        new HBox(8, join, leave),
        joinNote);
  }

  private Region card(ClassMsg heading, ClassMsg about, Node... parts) {
    VBox card =
        Boxes.column(
            "class-card",
            Labels.bound(i18n.bind(heading), "drill-card-title"),
            Labels.bound(i18n.bind(about), "muted"));
    card.getChildren().addAll(parts);
    return card;
  }

  private Node field(ClassMsg label, Control control) {
    Label textLabel = Labels.bound(i18n.bind(label), "drill-state");
    textLabel.setLabelFor(control);
    control.accessibleTextProperty().bind(i18n.bind(label));
    return Boxes.column("class-field", textLabel, control);
  }

  private void join() {
    trainee.join(line.getText(), name.getText());
    line.setText(trainee.typedLine());
    if (trainee.isJoined()) {
      drills.setName(name.getText());
      drills.confirmName();
    } else {
      line.requestFocus();
    }
    show();
  }

  void show() {
    address.show(instructor.addresses(), null);
    boolean joined = trainee.isJoined();
    open.show(
        i18n,
        ClassMsg.OPEN,
        ClassMsg.OPEN_MEANS,
        address.getValue() != null && !instructor.isBusy() && !joined);
    boolean connected = trainee.isConnected();
    past.show(!joined);
    line.setEditable(!connected);
    name.setEditable(!joined);
    // Another person may have taken over on the page Drills.
    if (!joined && !drills.name().equals(offeredName)) {
      offeredName = drills.name();
      name.setText(offeredName);
    }
    join.show(
        i18n,
        joined ? ClassMsg.REJOIN : ClassMsg.JOIN,
        joined ? ClassMsg.REJOIN_MEANS : ClassMsg.JOIN_MEANS,
        !connected);
    leave.show(i18n, ClassMsg.LEAVE, ClassMsg.LEAVE_MEANS, joined);
    Labels.setShown(leave, joined);
    Labels.setShown(join, !connected);
    Labels.showOrHide(openNote, i18n, instructor.statusMessage());
    Labels.showOrHide(joinNote, i18n, trainee.statusMessage());
  }
}
