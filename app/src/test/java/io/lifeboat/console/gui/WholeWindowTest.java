package io.lifeboat.console.gui;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.bootstrap.RunRecording;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.pages.classroom.ClassControllers;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.AfterEach;

/** A window with all of an operator's pages. It stays on its cluster, and in the test's folder. */
abstract class WholeWindowTest extends GuiTest {
  /** The ids of the buttons that open a page, a tab or a detail. */
  private static final Pattern OPENER =
      Pattern.compile("show-.*|open-.*|.*-page-.*|faults-(set-up|active)|fault-type");

  /** How often the user has asked for another cluster, such as that of a drill. */
  final AtomicInteger departures = new AtomicInteger();

  private InstructorClassController instructor;

  /** What a test does with a view that is on the screen. */
  interface Visitor {
    void visit(String opener) throws Exception;
  }

  void openWithAllPages(Cluster cluster, int width, int height) throws Exception {
    recording = RunRecording.start(new Recordings(folder.resolve("recordings")), cluster);
    DrillController drills =
        DrillController.of(
            (drill, seed) -> depart(),
            new DrillFiles(folder.resolve("drills")),
            new DrillHistory(folder.resolve("history")),
            FxThread::later);
    drills.setOnLead(this::depart);
    WindowRole.OtherClusters others =
        new WindowRole.OtherClusters(_ -> depart(), _ -> depart(), null);
    setup =
        new WindowSetup(new WindowRole.Operator(drills, others), null, createClass(drills), null);
    open(cluster, width, height);
    onFx(() -> keepClassOnLoopback(stage().getScene()));
    await("a leader", () -> state().service().leaderReady());
    await("the drills", () -> !drills.entries().isEmpty());
    awaitFrames();
  }

  private void depart() {
    departures.incrementAndGet();
  }

  private ClassControllers createClass(DrillController drills) {
    instructor =
        new InstructorClassController(folder, (file, name) -> {}, Runnable::run, Runnable::run);
    TraineeClassController trainee =
        new TraineeClassController(
            folder,
            new TraineeClassController.WindowControl() {
              @Override
              public boolean openDrill(Drill drill, long seed) {
                return false;
              }

              @Override
              public void setBlocked(boolean on) {}
            },
            Runnable::run,
            Runnable::run);
    return new ClassControllers(instructor, trainee, drills);
  }

  /** A class that a test opens must not be reachable from the network. */
  @SuppressWarnings("unchecked")
  private static Scene keepClassOnLoopback(Scene scene) {
    scene.addEventFilter(
        ActionEvent.ACTION,
        e -> {
          if (e.getTarget() instanceof Node button
              && String.valueOf(button.getId()).matches("class-(open|resume)")) {
            String choice = button.getId().equals("class-open") ? "address" : "new-address";
            ((ComboBox<InetAddress>) scene.lookup("#class-" + choice))
                .setValue(InetAddress.getLoopbackAddress());
          }
        });
    return scene;
  }

  @AfterEach
  void endClass() {
    if (instructor != null) {
      instructor.close();
    }
  }

  /** Opens every page, and each of its tabs and details, by clicks. */
  void visitEveryView(Visitor visitor) throws Exception {
    visitViews(new HashSet<>(), visitor);
  }

  private void visitViews(Set<String> known, Visitor visitor) throws Exception {
    List<String> openers =
        onFx(() ->
            Clipping.shownIn(stage().getScene().getRoot())
                .filter(node -> node instanceof ToggleButton && !node.isDisabled())
                .filter(node -> node.getId() != null && OPENER.matcher(node.getId()).matches())
                .map(Node::getId)
                .filter(known::add)
                .sorted(Comparator.comparingInt(this::levelOf))
                .toList());
    for (String id : openers) {
      if (!onFx(() -> ((ToggleButton) find(id)).isSelected())) {
        reveal(id);
        click(id);
      }
      awaitFrames();
      visitor.visit(id);
      if (id.equals("show-drills")) {
        teach("drill-write");
      }
      visitViews(known, visitor);
    }
  }

  /** Details come before tabs, and tabs before pages, because the latter replace the former. */
  private int levelOf(String id) {
    if (id.equals("fault-type")) {
      return -1; // It lies inside a detail.
    }
    return find("rail").lookup("#" + id) != null ? 2 : id.startsWith("show-") ? 1 : 0;
  }
}
