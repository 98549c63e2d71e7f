package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.LogbookCommand.BeginDrill;
import io.lifeboat.cluster.command.LogbookCommand.BeginMalfunction;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A drill by facts that are made up: three nodes, n1 leads term 1 and dies. */
public final class DrillRun {
  private final Facts facts;
  private int commands;
  private int lastIndex = 30;

  private DrillRun() {
    this(Facts.healthy(3));
  }

  private DrillRun(Facts facts) {
    this.facts = facts;
  }

  /** A drill that asks for everything once. */
  public static String text() {
    return BuiltInDrills.load("the-leader-dies").text();
  }

  /** The drill "the-campaign" as older recordings hold it. */
  public static String formerCampaign() {
    try {
      return Files.readString(Path.of("src/test/resources/played/former-campaign.json"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** It has begun. */
  public static DrillRun begun() {
    return begun("the-leader-dies", text(), 7);
  }

  public static DrillRun begun(String name, String text, long seed) {
    DrillRun run = new DrillRun();
    run.facts.pause(2_000);
    run.script(new BeginDrill(name, seed, text, null));
    return run;
  }

  public static DrillRun begun(String text, Ruling ruling) {
    return new DrillRun().pause(2_000).script(new BeginDrill("drill", 7, text, ruling));
  }

  /** It has begun on a cluster that had reported these facts. */
  public static DrillRun begunAfter(List<Fact> start, String text) {
    DrillRun run = new DrillRun();
    start.forEach(run::tell);
    return run.pause(2_000).script(new BeginDrill("drill", 7, text, null));
  }

  public static DrillRun begunOnEtcd(String text) {
    return begunOnEtcdAfter(List.of(), text);
  }

  public static DrillRun begunOnEtcdAfter(List<Fact> start, String text) {
    DrillRun run = new DrillRun(Facts.healthyEtcd(3));
    start.forEach(run::tell);
    return run.pause(2_000).script(new BeginDrill("drill", 7, text, null));
  }

  /** It has begun as in a recording of release 1.2.0. */
  public static DrillRun begunOnEtcdByFirstRules(String text) {
    Ruling ruling = new Ruling(List.of(Ruling.Rule.values()), null);
    return new DrillRun(Facts.healthyEtcd(3))
        .pause(2_000)
        .script(new BeginDrill("drill", 7, text, ruling));
  }

  /** A user's drill, which lists the one command that may be needed. */
  public static DrillRun withoutChecklist(String action) {
    String text =
        text()
            .replace("the-leader-dies", "mine")
            .replace("\"checklist\": {}", "\"actions\": [{\"do\": \"" + action + "\"}]");
    return begun("mine", text, 7);
  }

  public DrillRun elects(int node, long term) {
    facts.ready(node, term);
    return this;
  }

  /** As with an engine's own tool, only the leader's message shows the handover. */
  public DrillRun handsOver(int from, int to, long term) {
    facts.asks(from, to, MessageKind.TRANSFER, term - 1);
    return elects(to, term);
  }

  /** These nodes report that they are the members. */
  public DrillRun voters(int... nodes) {
    List<Member> members =
        IntStream.of(nodes)
            .mapToObj(node -> new Member(NodeId.of(node), MemberType.VOTER))
            .toList();
    members.forEach(each -> tell(new Fact.ConfigurationChanged(each.node(), 40, 1, members)));
    return this;
  }

  public DrillRun pause(long ms) {
    facts.pause(ms);
    return this;
  }

  public DrillRun tell(Fact fact) {
    facts.add(fact);
    return this;
  }

  public DrillRun tell(Fact fact, String cause) {
    facts.add(fact, cause);
    return this;
  }

  /** The id it got. */
  public String give(Command command, Actor actor) {
    String id = "c" + ++commands;
    facts.add(new Fact.CommandRequested(new CommandId(id), command, actor, null));
    return id;
  }

  public DrillRun script(Command command) {
    return done(give(command, Actor.SCRIPT), Outcome.Ok.PLAIN);
  }

  public DrillRun trainee(Command command) {
    return done(give(command, Actor.OPERATOR), Outcome.Ok.PLAIN);
  }

  public DrillRun done(String id, Outcome outcome) {
    facts.add(new Fact.CommandCompleted(new CommandId(id), outcome));
    return this;
  }

  public DrillRun cue(String task) {
    return script(new LogbookCommand.GiveCue(task));
  }

  public DrillRun diagnosis(MalfunctionKind kind, int... nodes) {
    List<NodeId> where = java.util.Arrays.stream(nodes).mapToObj(NodeId::of).toList();
    return trainee(new LogbookCommand.Diagnose(kind.word(), where));
  }

  /** A quarter of a second with these requests. */
  public DrillRun requests(RequestCounts counts, Latencies latencies) {
    long slot = DueRequests.slotMsOf(records().getLast().atMicros());
    return report(
        List.of(new DueRequests(slot, RequestPriority.NORMAL, counts, latencies, null, null)));
  }

  /** So many seconds in which each request of the shop has these outcomes, every answer in 5 ms. */
  public DrillRun shop(int seconds, Function<ShopRequest, RequestCounts> outcomes) {
    for (int i = 0; i < seconds * 4; i++) {
      long slot = DueRequests.slotMsOf(records().getLast().atMicros());
      List<DueRequests> due = new ArrayList<>();
      for (ShopRequest each : ShopRequest.values()) {
        RequestCounts counts = outcomes.apply(each);
        RequestClass sent = each.requestClass();
        Latencies latencies = new Latencies(Map.of(5L, counts.answered()));
        due.add(new DueRequests(slot, sent.priority(), counts, latencies, sent.kind(), null));
      }
      report(due);
    }
    return this;
  }

  private DrillRun report(List<DueRequests> due) {
    var breaker = Degradations.breaker(BreakerState.CLOSED);
    return pause(250)
        .tell(
            new Fact.GatewayFigures(
                250, List.of(), List.of(), breaker, 0, 32, 0, 0, due, null, null));
  }

  public DrillRun acknowledgeAll() {
    return trainee(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
  }

  public DrillRun end(DrillEnd reason) {
    return script(new LogbookCommand.EndDrill(reason));
  }

  /** n1 dies, and n2 leads term 2 half a second later. */
  public DrillRun leaderDies() {
    script(new BeginMalfunction("leader-killed", List.of(NodeId.of(1))));
    String kill = give(new KillNode(NodeId.of(1), 0), Actor.SCRIPT);
    facts.fault("f1", FaultKind.KILL, 1, FaultPhase.INJECTING, null, null, kill);
    tell(new Fact.NodeKilled(NodeId.of(1), null), kill);
    done(kill, Outcome.Ok.PLAIN);
    pause(500);
    facts.ready(2, 2);
    return this;
  }

  public DrillRun fault(int node, FaultPhase phase) {
    return faultOf("f9", node, phase);
  }

  public DrillRun faultOf(String id, int node, FaultPhase phase) {
    facts.fault(id, FaultKind.FREEZE, node, phase, null);
    return this;
  }

  /** The trainee starts a node, which comes up. */
  public DrillRun starts(int node) {
    String start = give(new StartNode(NodeId.of(node)), Actor.OPERATOR);
    NodeId id = NodeId.of(node);
    tell(new Fact.NodeStarting(id), start);
    tell(new Fact.NodeStarted(id, 2, 30), start);
    tell(new Fact.RoleChanged(id, Role.FOLLOWER, 2));
    return done(start, Outcome.Ok.PLAIN);
  }

  /** So many seconds in which nothing but levels come. */
  public DrillRun calm(int seconds) {
    for (int i = 0; i < seconds * 2; i++) {
      pause(499);
      facts.levels(2, 2, 2, lastIndex++);
    }
    return this;
  }

  /** Clients are not served for so many seconds. */
  public DrillRun outage(int seconds) {
    tell(new Fact.ServiceUnavailable(records().getLast().atMicros())).calm(seconds);
    return tell(new Fact.ServiceAvailable(seconds * 1_000L));
  }

  public List<FactRecord> records() {
    return facts.records();
  }

  public DrillReducer fold() {
    DrillReducer reducer = DrillReducer.initial();
    for (FactRecord record : records()) {
      reducer = reducer.next(record);
    }
    return reducer;
  }

  public DrillReducer.DrillProgress course() {
    return java.util.Objects.requireNonNull(fold().progress());
  }

  public DrillScore score() {
    return ScoreCalculator.of(course());
  }

  /** As a trainee does it who knows his trade. */
  public static DrillRun model() {
    return begun().solved().end(DrillEnd.DONE);
  }

  /** The same play, up to its end. */
  public DrillRun solved() {
    return cue("serve")
        .cue("data")
        .pause(6_000)
        .leaderDies()
        .pause(1_500)
        .cue("acknowledge")
        .acknowledgeAll()
        .cue("diagnose")
        .pause(2_000)
        .diagnosis(MalfunctionKind.LEADER_KILLED, 1)
        .cue("restore")
        .starts(1)
        .calm(3);
  }
}
