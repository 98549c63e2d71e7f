package io.lifeboat.console.application.training.classroom;

import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.Drill;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The class that this console teaches. It outlasts the clusters in the window. All methods are for
 * the window's thread, except {@link #close}.
 */
public final class InstructorClassController implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(InstructorClassController.class);

  private final Path folder;
  private final BiConsumer<Path, String> viewer;
  private final Executor work;
  private final Executor home;

  private volatile @Nullable ClassServer server;
  private List<InetAddress> addresses = List.of();
  private boolean busy;
  private @Nullable Text note;

  /**
   * @param folder gets a folder of recordings for each class
   * @param viewer shows a recording while it grows, under the trainee's name
   * @param work runs tasks that take time
   * @param home runs tasks on the window's thread
   */
  public InstructorClassController(
      Path folder, BiConsumer<Path, String> viewer, Executor work, Executor home) {
    this.folder = folder;
    this.viewer = viewer;
    this.work = work;
    this.home = home;
  }

  /** The folder of all classes in a user's data folder. */
  public static Path folderIn(Path data) {
    return data.resolve("classes");
  }

  /** Looks for this machine's addresses, which change when a laptop joins another network. */
  public void refreshAddresses() {
    work.execute(
        () -> {
          List<InetAddress> found = ClassServer.localAddresses();
          home.execute(() -> addresses = found);
        });
  }

  public List<InetAddress> addresses() {
    return addresses;
  }

  /** The open class, or the one that has ended and is still shown; null if there is neither. */
  public @Nullable ClassServer server() {
    return server;
  }

  public boolean isBusy() {
    return busy;
  }

  /** The message for the last request; null when there is none. */
  public @Nullable Text statusMessage() {
    return note;
  }

  public void showStatus(Text message) {
    note = message;
  }

  public void open(InetAddress address) {
    runInBackground(
        null,
        () -> {
          try {
            server = ClassServer.open(address, null, folder);
            return null;
          } catch (IOException e) {
            log.warn("The class was not opened", e);
            return Text.of(ClassMsg.NOT_OPENED, address.getHostAddress(), FileErrorText.of(e));
          }
        });
  }

  /** Starts a drill for all. Refused if the trainees could not run it. */
  public void start(Drill drill, long seed) {
    note = ClassDrills.refusalReason(drill, seed);
    if (note == null && server != null) {
      server.roster().start(drill, seed);
    }
  }

  /** Opens a trainee's latest recording. */
  public void watch(ClassRow row) {
    Optional.ofNullable(row.recording()).ifPresent(file -> viewer.accept(file, row.name()));
  }

  /** Copies the recordings into a folder within this one, and adds the table of scores. */
  public void saveResults(Path parent, Messages messages) {
    Path source = Objects.requireNonNull(server).folder();
    runInBackground(
        Text.of(ClassMsg.SAVING),
        () -> {
          try {
            return Text.of(ClassMsg.SAVED, ClassResults.save(source, parent, messages).toString());
          } catch (IOException e) {
            log.warn("The results of the class were not saved", e);
            return Text.of(ClassMsg.NOT_SAVED, FileErrorText.of(e));
          }
        });
  }

  /** Stops listening. The list stays until it is {@linkplain #dismiss dismissed}. */
  public void end() {
    note = null;
    work.execute(this::close);
  }

  public void dismiss() {
    if (server != null && !server.isOpen()) {
      server = null;
      note = null;
    }
  }

  private void runInBackground(@Nullable Text meanwhile, Supplier<@Nullable Text> task) {
    if (busy) {
      return;
    }
    busy = true;
    note = meanwhile;
    work.execute(
        () -> {
          Text result = task.get();
          home.execute(
              () -> {
                busy = false;
                note = result;
              });
        });
  }

  /** Ends the class, which may take two seconds. */
  @Override
  public void close() {
    Optional.ofNullable(server).ifPresent(ClassServer::close);
  }
}
