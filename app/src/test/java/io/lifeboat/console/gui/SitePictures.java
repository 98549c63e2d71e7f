package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/** Clusters with sites in windows of each size, for a person to look at. */
class SitePictures extends GuiTest {
  private static final String CROWDED =
      """
      {"name": "TicketHub", "sites": [
        {"name": "Frankfurt Höchst", "nodes": ["frankfurt-etcd-1", "frankfurt-etcd-2", "frankfurt-etcd-3"], "clients": true},
        {"name": "上海浦东数据中心", "nodes": ["上海一号机", "上海二号机"], "roundTripMs": {"Frankfurt Höchst": 120}},
        {"name": "North Virginia 1", "nodes": ["virginia-etcd-01", "virginia-etcd-02"], "roundTripMs": {"Frankfurt Höchst": 90, "上海浦东数据中心": 110}},
        {"name": "São Paulo", "nodes": ["sao-paulo-etcd-1", "sao-paulo-etcd-2"], "roundTripMs": {"Frankfurt Höchst": 100, "上海浦东数据中心": 130, "North Virginia 1": 60}}],
       "requests": {"checkout": "Buy a ticket", "product-page": "Seat map", "search": "Find a concert", "recommendation": "Fan mail"},
       "keys": {"seat/A12": "sold"}}
      """;

  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;

  @AfterEach
  void quit() throws Exception {
    console.quit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private void open(SystemDescription system) throws Exception {
    FxToolkit.registerPrimaryStage();
    console =
        VisitedConsole.open(
            ClusterConfig.defaults(7)
                .withSystem(system)
                .withWorkload(WorkloadSettings.SHOP)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withTimeouts(
                    ClusterConfig.electionTimeoutMsFor(system),
                    ClusterConfig.heartbeatMsFor(system)),
            folder);
    adopt(console.stage());
    size(1440, 900);
    await("a write", () -> textOf("status-write-time").contains("waits for"));
  }

  @Test
  void capturesThreeSites() throws Exception {
    open(SystemFiles.findShipped("three-sites").orElseThrow());
    shot("sites-en-light-1440x900");
    size(1280, 640);
    click("new-cluster-open");
    shot("sites-form-1280x640");
    press(KeyCode.ESCAPE);
    click("quick-site");
    click("menu-site-Frankfurt");
    hover("menu-lose-Frankfurt");
    shot("sites-preview-1280x640");
    click("menu-lose-Frankfurt");
    await("Paris", () -> textOf("status-write-time").contains("Virginia"));
    shot("sites-lost-1280x640");
    openByPalette("light and dark");
    openByPalette("简体中文");
    size(1920, 1080);
    shot("sites-lost-zh-dark-1920x1080");
  }

  @Test
  void capturesLongNames() throws Exception {
    open(SystemFormat.parse("crowded", CROWDED));
    size(1280, 640);
    shot("sites-crowded-1280x640");
    for (String page : List.of("timeline", "links", "data", "files", "log", "degradation")) {
      if (isThere("show-" + page)) {
        click("show-" + page);
        shot("sites-crowded-" + page);
      }
    }
  }

  @Test
  void capturesDarkSite() throws Exception {
    open(SystemFiles.findShipped("three-sites").orElseThrow());
    size(1280, 640);
    click("show-drills");
    openDrill("a-site-goes-dark");
    click("drill-start-a-site-goes-dark");
    click("drill-begin");
    await("the question", () -> isThere("drill-task-diagnose"));
    shot("sites-dark-1280x640");
    click("node-n3");
    click("site-Frankfurt");
    shot("sites-dark-menu");
  }
}
