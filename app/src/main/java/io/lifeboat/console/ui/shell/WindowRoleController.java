package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.classroom.ClassBanner;
import io.lifeboat.console.ui.pages.classroom.ClassPage;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import io.lifeboat.console.ui.pages.drills.InstructorPanel;
import io.lifeboat.console.ui.pages.incidents.IncidentsPage;
import io.lifeboat.console.ui.pages.recordings.RecordingsView;
import io.lifeboat.console.ui.shell.frame.Page;
import io.lifeboat.console.ui.shell.replay.NotLiveBanner;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.status.StatusBand;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/** Adapts the title, marks and drill panels to the user's role. */
final class WindowRoleController {
  private static final String INSTRUCTOR = "instructor";

  private final I18n i18n;
  private final Appearance appearance;
  private final ConsolePanels panels;
  private final SideTabs side;
  private final StatusBand status;
  private final Display display;
  private final WindowBody body;
  private final Consumer<String> showMessage;
  private WindowRole role = WindowRole.OPERATOR;
  private Supplier<String> title = () -> "Lifeboat";
  private MessageKey withoutRecordings = ReplayMsg.NOT_RECORDED;
  private @Nullable DrillUiCoordinator drills;
  private @Nullable ClassBanner banner;
  private @Nullable Runnable backToLive;

  /**
   * Starts in the operator's role.
   *
   * @param showMessage shows a line
   */
  WindowRoleController(
      I18n i18n,
      Appearance appearance,
      ConsolePanels panels,
      SideTabs side,
      StatusBand status,
      Display display,
      WindowBody body,
      Consumer<String> showMessage) {
    this.i18n = i18n;
    this.appearance = appearance;
    this.panels = panels;
    this.side = side;
    this.status = status;
    this.display = display;
    this.body = body;
    this.showMessage = showMessage;
  }

  WindowRole role() {
    return role;
  }

  String title() {
    return title.get();
  }

  /** Adds the page of recordings. */
  void setRecordings(Supplier<RecordingsView> list) {
    Lazy<RecordingsView> view = new Lazy<>(list);
    panels
        .registry()
        .add(panels.centre(), Page.RECORDINGS.id(), FrameMsg.RECORDINGS, view, (s, now) -> {});
  }

  /** Adds the Incidents page. */
  void setIncidents(Consumer<Drill> play, Consumer<Demo> demonstrate) {
    panels
        .registry()
        .add(
            panels.centre(),
            Page.INCIDENTS.id(),
            IncidentMsg.PAGE,
            new Lazy<>(() -> new IncidentsPage(i18n, play, demonstrate)),
            (s, now) -> {});
  }

  /** Adds the Class page, and the banner for the messages of a class. */
  void setClassroom(Supplier<ClassPage> page, ClassBanner messages) {
    Lazy<ClassPage> view = new Lazy<>(page);
    panels
        .registry()
        .add(panels.centre(), Page.CLASS.id(), ClassMsg.PAGE, view, (s, now) -> view.get().show());
    banner = messages;
    body.showAbovePage(messages);
  }

  void openRecordings() {
    if (panels.registry().has(Page.RECORDINGS.id())) {
      panels.registry().select(Page.RECORDINGS.id());
    } else {
      showMessage.accept(i18n.text(withoutRecordings));
    }
  }

  /** Switches to viewing a recording. */
  void setRecording(RecordingOrigin origin) {
    role = WindowRole.RECORDING;
    title =
        () ->
            i18n.text(origin.trainee() ? ReplayMsg.TITLE_TRAINEE : ReplayMsg.TITLE, origin.name());
    backToLive = origin.backToLive();
    body.markNotLive(
        new NotLiveBanner(origin, i18n),
        origin.trainee() ? FrameMsg.SECTION_TRAINEE : FrameMsg.SECTION_RECORDED);
    panels.setProcessesOffer(DeploymentMsg.HOSTS_RECORDED, null);
    panels.removePolicyTab();
    panels.registry().remove("comparison");
    status.hideFreeze();
    panels.cluster().hideStrip();
    panels.cluster().hideReplay();
  }

  /** Does what <i>Back to live</i> does, if the window has that button. */
  void leaveRecording() {
    if (backToLive != null) {
      backToLive.run();
    }
  }

  /**
   * Adds the Drills panel, and the task tab for users who take part in a drill.
   *
   * @param who the role of the window's user from now on
   */
  DrillUiCoordinator setDrills(DrillController drillController, WindowRole who) {
    role = who;
    DrillUiCoordinator coordinator =
        new DrillUiCoordinator(
            drillController, panels.registry(), panels.centre(), i18n, appearance, who);
    drills = coordinator;
    if (who != WindowRole.OPERATOR) {
      panels.setProcessesOffer(DeploymentMsg.HOSTS_IN_DRILL, null);
    }
    if (who == WindowRole.TRAINEE || who == WindowRole.LED) {
      body.showAbovePage(coordinator.addTasks(side.tabs(), display));
      panels.cluster().hideStrip();
      panels.registry().remove(SideTabs.FAULTS);
      panels.registry().remove(Page.RECORDINGS.id());
      withoutRecordings = DrillMsg.RECORDINGS_LATER;
    }
    return coordinator;
  }

  /** Switches to the role of a trainee in an instructor-led exercise. */
  DrillUiCoordinator setInstructorLed(DrillController drills) {
    title = () -> i18n.text(InstructorMsg.TITLE_TRAINEE);
    status.showRoleBadge(
        "trainee-mark", InstructorMsg.MARK_TRAINEE, MaterialDesignA.ACCOUNT_SCHOOL_OUTLINE);
    return setDrills(drills, WindowRole.LED);
  }

  /** Switches to the role of an instructor who leads an exercise. */
  DrillUiCoordinator setInstructor(InstructorController instructor, DrillController drills) {
    DrillUiCoordinator coordinator = setDrills(drills, WindowRole.INSTRUCTOR);
    title = () -> i18n.text(InstructorMsg.TITLE);
    status.showRoleBadge("instructor-mark", InstructorMsg.MARK, MaterialDesignE.EYE_OUTLINE);
    InstructorPanel panel =
        new InstructorPanel(
            instructor,
            drills,
            i18n,
            () -> coordinator.open(DrillPane.Page.CATALOGUE),
            coordinator::edit);
    panels
        .registry()
        .add(side.tabs(), INSTRUCTOR, InstructorMsg.TAB, panel, (s, now) -> panel.show());
    side.tabs().select(INSTRUCTOR);
    return coordinator;
  }

  boolean hidesCluster() {
    return drills != null && drills.hidesCluster();
  }

  /** Draws the panels that only some users have. */
  void show() {
    if (drills != null) {
      drills.show();
      body.setCover(drills.showCover());
    }
    if (banner != null) {
      banner.show();
    }
  }

  List<PaletteEntry> entries() {
    if (backToLive != null) {
      return List.of(PaletteEntry.of(i18n.text(ReplayMsg.TO_LIVE), "", backToLive));
    }
    return drills == null ? List.of() : drills.entries();
  }
}
