package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The search finds subjects by the words that operators use. */
class SearchTest extends GuiTest {
  /** What is typed, and what the first six entries include. */
  private static final String WORDS =
      """
      retries | Show me: a retry storm | Retry storm | Retry budget | Degradation
      retry | Show me: a retry storm
      retry storm | Show me: a retry storm
      Thundering Herd | Show me: a retry storm
      thunder | Show me: a retry storm
      what is a retry storm? | Show me: a retry storm
      backoff | Retry budget
      split brain | Split brain | Show me: a partition and two leaders | 4. A minority cannot commit
      partition | Partition | Show me: a partition and two leaders
      quorum | Quorum | Show me: a lost quorum
      backup | Backup
      restore | Backup
      checksum | Checksum | Show me: corrupted data and its repair
      corruption | Checksum | Show me: corrupted data and its repair | Data
      timeout | Election timeout | Not known
      circuit breaker | Circuit breaker | Degradation
      load shedding | Shed | Show me: overload and load shedding
      rate limit | Shed
      election | Election | Show me: an election
      failover | Failover | Show me: an election
      snapshot | Snapshot
      debrief | Debrief
      latency | P99
      consensus | 2. A write counts when a majority has it
      primer | Help: Raft primer and glossary
      raft | Help: Raft primer and glossary
      shortcuts | All keys
      heartbeat | Heartbeat
      undo | Heal all
      disk full | Fill n1’s disk
      bring node back | Start n1
      please kill n2 now | Kill n2
      重试 | Show me: a retry storm
      """;

  private static final String CHINESE_WORDS =
      """
      重试 | 演示给我看：重试风暴 | 重试风暴
      重试风暴是什么 | 演示给我看：重试风暴
      惊群 | 演示给我看：重试风暴
      雪崩 | 演示给我看：重试风暴
      脑裂 | 脑裂 | 演示给我看：网络分区与两个领导者
      网络分区 | 分区
      多数派 | 法定多数
      法定人数 | 法定多数
      备份 | 备份
      校验和 | 校验和
      数据损坏 | 校验和 | 演示给我看：数据损坏及其修复
      超时 | 选举超时
      熔断 | 熔断器
      限流 | 演示给我看：过载与拒绝请求
      选主 | 选举 | 演示给我看：一次选举
      快照 | 快照
      复盘 | 复盘
      入门 | 帮助：Raft 入门与术语表
      快捷键 | 全部按键
      quorum | 法定多数
      """;

  private final ScriptedCluster cluster = new ScriptedCluster(5, true);
  private final List<Demo> shown = new CopyOnWriteArrayList<>();

  private void openSearch(boolean mayLeaveCluster) throws Exception {
    WindowRole.OtherClusters others = new WindowRole.OtherClusters(_ -> {}, shown::add, null);
    setup = WindowSetup.of(new WindowRole.Operator(null, mayLeaveCluster ? others : null));
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    press(KeyCode.SHORTCUT, KeyCode.K);
  }

  private List<String> search(String query) throws Exception {
    return onFx(() -> {
      ((TextField) find("palette-field")).setText(query);
      return ((ListView<?>) find("palette-list"))
          .getItems().stream().map(entry -> ((PaletteEntry) entry).name()).toList();
    });
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void findsSubjectsAndEveryTerm(Language language) throws Exception {
    openSearch(true);
    language(language);
    press(KeyCode.ESCAPE);
    press(KeyCode.SHORTCUT, KeyCode.K);

    List<String> missed = new ArrayList<>();
    for (String row : (language == Language.ENGLISH ? WORDS : CHINESE_WORDS).lines().toList()) {
      List<String> cells = List.of(row.split(" \\| "));
      List<String> first = search(cells.getFirst()).stream().limit(6).toList();
      if (!first.containsAll(cells.subList(1, cells.size()))) {
        missed.add(row + ", but found " + first);
      }
    }
    assertThat(missed).isEmpty();

    Glossary glossary = Glossary.of(language);
    for (Term term : Term.values()) {
      assertThat(search(glossary.name(term))).contains(glossary.name(term));
    }
  }

  @Test
  void usualWordsOfCommandPutPossibleOneFirst() throws Exception {
    openSearch(true);
    press(KeyCode.ESCAPE);
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(4), 0));
    await("the kill", () -> describe("n4").contains("Killed"));
    press(KeyCode.SHORTCUT, KeyCode.K);

    assertThat(search("bring node back")).first().isEqualTo("Start n4");
  }

  @Test
  void opensOnHelpAndShowMe() throws Exception {
    openSearch(true);

    assertThat(search("").subList(0, 10))
        .startsWith("Help: Raft primer and glossary", "Show me: a retry storm")
        .noneMatch(name -> name.contains("n1"));
  }

  @Test
  void termOpensGlossaryWhichOffersShowMe() throws Exception {
    openSearch(true);
    type("split brain");
    press(KeyCode.DOWN);
    press(KeyCode.ENTER);
    await("the term", () -> textOf("glossary-name").equals("Split brain"));

    click("show-me-partition");

    assertThat(shown).map(Demo::id).containsExactly("a-network-breaks");
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void sectionOpensPrimerAtItsPlace() throws Exception {
    openSearch(true);
    type("a minority cannot");
    press(KeyCode.ENTER);

    await(
        "the section",
        () -> isThere("primer") && isInside(find("primer-section-4").lookup(".primer-figure")));
  }

  @Test
  void offersNoShowMeWhereClusterCannotBeLeft() throws Exception {
    openSearch(false);
    assertThat(search("retries")).startsWith("Retry storm").noneMatch(it -> it.contains("Show me"));

    press(KeyCode.ENTER);

    await("the term", () -> textOf("glossary-name").equals("Retry storm"));
    assertThat(isThere("show-me-retries")).isFalse();
  }
}
