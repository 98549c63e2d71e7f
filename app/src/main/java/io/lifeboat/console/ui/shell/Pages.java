package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.pages.classroom.ClassPage;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.comparison.ComparisonPanel;
import io.lifeboat.console.ui.pages.data.DataPage;
import io.lifeboat.console.ui.pages.degradation.DegradationPage;
import io.lifeboat.console.ui.pages.hosts.HostsPage;
import io.lifeboat.console.ui.pages.hosts.ProcessesOffer;
import io.lifeboat.console.ui.pages.recordings.RecordingsView;
import io.lifeboat.console.ui.pages.security.SecurityPage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pages of a window, in the order of the rail. */
final class Pages {
  private Pages() {}

  /**
   * Lists the pages that apply to this window.
   *
   * @param drills null in a window without drills
   */
  static List<Page> of(
      ViewContext context,
      WindowSetup setup,
      WindowServices services,
      ClusterPage cluster,
      ProcessesOffer processes,
      @Nullable DrillUiCoordinator drills) {
    I18n i18n = context.i18n();
    FilePicker files = services.files();
    Optional<WindowServices.Workbench> workbench = Optional.ofNullable(services.workbench());
    PolicyController policies = workbench.map(WindowServices.Workbench::policies).orElse(null);
    return Stream.of(
            Optional.of(cluster.asPage()),
            Optional.of(DataPage.page(context, setup.http())),
            Optional.of(DegradationPage.page(context, policies, files)),
            Optional.ofNullable(drills).map(DrillUiCoordinator::page),
            Optional.of(SecurityPage.page(context)),
            Optional.of(HostsPage.page(context, processes)),
            Optional.ofNullable(setup.classroom()).map(it -> ClassPage.page(i18n, it, files)),
            Optional.ofNullable(services.recordings())
                .filter(_ -> !setup.role().isTrainee())
                .map(RecordingsView::page),
            workbench.map(it -> ComparisonPanel.page(context, it.comparisons(), files)))
        .flatMap(Optional::stream)
        .toList();
  }
}
