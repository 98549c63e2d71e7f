package io.lifeboat.console.application.training.glossary;

import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;

/** A technical term in the console, with its source. */
public enum Term {
  CLUSTER("Raft §5.1"),
  NODE("Raft §5.1"),
  LEADER("Raft §5.2"),
  FOLLOWER("Raft §5.2"),
  CANDIDATE("Raft §5.2"),
  TERM("Raft §5.1"),
  ELECTION("Raft §5.2"),
  PRE_VOTE("Raft, thesis §9.6"),
  VOTE("Raft §5.4.1"),
  SPLIT_VOTE("Raft §5.2"),
  BALLOT("Paxos Made Simple §2.2"),
  PROPOSER("Paxos Made Simple §2.1"),
  ACCEPTOR("Paxos Made Simple §2.1"),
  SLOT("Paxos Made Simple §3"),
  DECREE("The Part-Time Parliament §1.2"),
  VOTE_GUARD("docs/decisions/0005"),
  ELECTION_TIMEOUT("Raft §5.2"),
  HEARTBEAT("Raft §5.2"),
  QUORUM("Raft §5.2"),
  QUORUM_MARGIN("console"),
  LOG("Raft §5.3"),
  JOURNAL("Atomix"),
  ENTRY("Raft §5.3"),
  LOG_INDEX("Raft §5.3"),
  COMMIT_INDEX("Raft §5.3"),
  APPLIED_INDEX("Raft §5.3"),
  LEADER_READY("Raft §8"),
  STALE_LEADER("Raft §5.1"),
  SPLIT_BRAIN("Raft §5.2"),
  FAILOVER("Raft §9.3"),
  TRANSFER("Raft, thesis §3.10"),
  SNAPSHOT("Raft §7"),
  MEMBERSHIP("Raft, thesis §4"),
  PASSIVE("Atomix"),
  STATE_MACHINE("Raft §2"),
  LINEARIZABLE("Raft §8"),
  STALE_READ("docs/decisions/0012"),
  ACKNOWLEDGED_WRITE("Jepsen"),
  NOT_KNOWN("Jepsen"),
  CHECKSUM("docs/decisions/0007"),
  DIGEST("docs/decisions/0009"),
  SCAN("docs/decisions/0008"),
  QUARANTINE("docs/decisions/0008"),
  REBUILD("docs/decisions/0009"),
  BACKUP("docs/decisions/0009"),
  FAULT("Jepsen"),
  NEMESIS("Jepsen"),
  PARTITION("Jepsen"),
  ISOLATE("Jepsen"),
  FREEZE_NODE("Jepsen"),
  KILL("Jepsen"),
  HEAL_ALL("console"),
  SUSPICION("Hayashibara 2004"),
  ALARM("ISA-18.2"),
  ACKNOWLEDGE("ISA-18.2"),
  SHELVE("ISA-18.2"),
  SERVICE_LEVEL("docs/decisions/0012"),
  DEGRADE("docs/decisions/0012"),
  POLICY("docs/decisions/0010"),
  GATEWAY("docs/decisions/0012"),
  BREAKER("Nygard, Release It"),
  RETRY_STORM("Bronson et al., HotOS 2021"),
  RETRY_BUDGET("docs/operating/degradation.md"),
  SHED("docs/decisions/0012"),
  READ_ONLY("docs/decisions/0012"),
  TOLERANCE("docs/reference/policies.md"),
  P99("HdrHistogram"),
  FACT("console"),
  COMMAND("console"),
  SEED("FoundationDB"),
  SCENARIO("docs/reference/scenarios.md"),
  VERDICT("Jepsen"),
  SAFETY("Raft Figure 3"),
  RECORDING("docs/operating/recordings.md"),
  REPLAY("docs/operating/recordings.md"),
  DRILL("docs/teaching/drills.md"),
  MALFUNCTION("operator training simulators"),
  INITIAL_CONDITION("operator training simulators"),
  DEBRIEF("operator training simulators");

  private static final KeysByName<Term> NAMES = KeysByName.of(Term.class, GlossaryMsg.class, "*");
  private static final KeysByName<Term> MEANINGS =
      KeysByName.of(Term.class, GlossaryMsg.class, "*-is");

  private final String source;

  Term(String source) {
    this.source = source;
  }

  /** Its names in texts, separated by semicolons. The first one is shown. */
  MessageKey names() {
    return NAMES.key(this);
  }

  public MessageKey meaning() {
    return MEANINGS.key(this);
  }

  /** The source: a section of a paper, a standard, or a page of the documentation. */
  public String source() {
    return source;
  }
}
