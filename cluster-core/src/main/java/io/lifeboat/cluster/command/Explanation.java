package io.lifeboat.cluster.command;

import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Template;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The codes that explain the outcome of a command, the evidence for a fault, or what a repair did.
 * Facts and reports also hold the English text, so that files can be read without the console.
 * Released recordings hold only that text, so it must not change: see {@link LegacySentences}.
 * Users read the texts of the console instead.
 */
public enum Explanation implements Template {
  // Paxos
  PAXOS_FIXED_MEMBERS("this Paxos cluster has fixed members"),
  PAXOS_NO_JOURNAL("Paxos nodes have no Raft journal; each checks its own file at every start"),
  PAXOS_NO_COMPACTION("Paxos nodes shorten their files automatically"),
  PAXOS_NO_TERMS("Paxos has no terms with one vote each; the higher of two ballots always wins"),
  PAXOS_ALWAYS_ASKS(
      "Paxos has no pre-vote switch; a proposer always asks before it challenges a leader"),
  NO_REPLICA_TO_COPY("no other sound replica is running"),
  STATE_COPIED("copied the state of {0} and kept its own promises"),
  BALLOT_LOST("a higher ballot overtook that of {0}"),
  PAXOS_FILE_MISSING("{0} is missing; without it the node would break its promises"),
  PAXOS_FILE_DAMAGED("{0} is damaged at byte {1#}; votes may be lost"),
  PAXOS_FILE_FOREIGN("{0} does not hold the votes of {1}"),
  PAXOS_OWN_RECORDS(
      "each Paxos node writes different records, so they cannot be compared or copied; scan or"
          + " rebuild the node instead"),
  NO_SNAPSHOT_YET("the node has no snapshot yet; compact its log first"),
  PAXOS_NO_SNAPSHOT("the file has no intact snapshot; a Paxos node writes its first one at 2 MiB"),
  PAXOS_NO_PROMISE("the file has no intact record of a promise"),
  PAXOS_NO_RECORD("the file has no intact record for slot {0#}"),
  PAXOS_NOT_READY("{0} is frozen or starting; rebuild it when it runs or has stopped"),
  PAXOS_TOO_FEW_VOTERS("running voters that a wiped node must ask: {0#} needed, {1#} available"),
  PAXOS_MEMBERS_SILENT("{0} must ask every running member for its promise, but cannot reach {1*}"),
  PAXOS_REJOINING("{0} is recovering from a wipe and does not vote yet"),
  PAXOS_NOT_VOTING_YET(
      "{0} has a new file but does not vote yet; it continues when it runs and the other members"
          + " answer"),
  PAXOS_REJOINED("wiped, and learned the promises and votes of the other members"),

  // etcd
  UNKNOWN_FAULT("this version has no fault {0}"),
  EFFECT_CONFIRMED("{0} has confirmed the effect"),
  NEEDS_ETCD("only the engine etcd offers this"),
  ETCD_MISSING(
      "etcd is not on the PATH; download it from https://etcd.io, and name it with --etcd PATH"),
  ETCD_MISSING_PACKAGE(
      "etcd is not on the PATH; install it with “{0}”, or name it with --etcd PATH"),
  ETCD_NOT_USABLE("{0} is not an etcd of version 3.4 or later"),
  NO_SECOND_PROGRAM("this engine is part of Lifeboat, and has no second program to upgrade to"),
  ETCD_NO_NEW_PROGRAM(
      "an upgrade needs a second etcd that is one minor version newer; start Lifeboat with"
          + " --new-etcd PATH"),
  ETCD_NOT_NEXT_VERSION("an upgrade from etcd {0} needs a version {1}, but --new-etcd names {2}"),
  ETCD_OR_FROM_OLDER(
      "{0}. Or start from an older one: with only --etcd PATH of an etcd {1}, you upgrade to the"
          + " installed {2}"),
  ETCD_BAD_PROGRAM("--program takes old or new, not “{0}”"),
  ETCD_ONLY_HERE("etcd runs only on this machine, not on other hosts"),
  ETCD_NO_PORTS("no free ports were found for etcd on 127.0.0.1"),
  ETCD_PORT_TAKEN(
      "another program uses the port {0}, which this cluster's files name; close that program"),
  ETCD_NO_TLS(
      "Lifeboat does not set up TLS for etcd, so the tolerance level high and faults of"
          + " certificates and clocks are not offered"),
  ETCD_OWN_FILES(
      "etcd keeps its log and database in its own formats, which Lifeboat does not read or change"),
  ETCD_OWN_PROCESS("Lifeboat cannot reach into the memory or the disk writes of an etcd process"),
  ETCD_NO_ELECTION_CALL(
      "etcd has no call that starts an election; transfer the leadership or isolate the leader"
          + " instead"),
  ETCD_OWN_BACKUPS("with etcd, use etcdctl snapshot save and snapshot restore"),
  ETCD_OWN_RECOVERY("with etcd, stop all members and start the survivor with --force-new-cluster"),
  ETCD_PRE_VOTE_FLAG("with etcd this is a flag; start a member with --pre-vote=false"),
  ETCD_NO_GUARDS("this switch belongs to Lifeboat's own engines; etcd runs unchanged"),
  ETCD_CANNOT_SUSPEND("this system cannot suspend an etcd process"),
  ETCD_CANNOT_DELETE("this system cannot delete the files that an etcd process has open"),
  ETCD_TLS_AT_START(
      "etcd has TLS exactly if it starts at the tolerance level high; start a new cluster to change"
          + " that"),
  ETCD_NO_PEER_TLS(
      "the members of this etcd talk without TLS, so faults of keys and clocks are not offered"),
  ETCD_NEEDS_LINUX("the disk of an etcd member can be slowed only on Linux"),
  ETCD_NO_STRACE("a slow disk needs the program strace; install it, and start Lifeboat again"),
  ETCD_CANNOT_TRACE(
      "a slow disk needs strace 5.11 or later and the permission to trace a process; check"
          + " kernel.yama.ptrace_scope, or give the container SYS_PTRACE"),
  HOST_STARVED("the process of {0} was stopped for {1#} ms"),
  STORE_TORN("the database file of {0} was cut short"),
  WAL_DELETED("the WAL files of {0} were deleted"),
  COPY_IS_NEEDED("without the files of {0}, fewer than a majority of intact copies would be left"),
  WRITER_ACTIVE("a client is already making the store grow"),
  WRITER_RUNS("a client keeps overwriting the keys under {0}"),
  IMPORT_ENDED("the import below {0} has ended"),
  WRITER_STOPPED("the writer of {0} was told to stop"),
  CERTIFICATE_REPLACED("{0} serves a new certificate"),
  ETCD_EXITED("etcd exited: {0}"),
  ETCD_REFUSED("etcd refused: {0}"),
  ETCD_NO_SPACE("etcd refuses writes: database space exceeded"),
  ETCD_CORRUPT("etcd refuses writes while its alarm CORRUPT is raised ({0})"),
  ETCD_NO_CREDENTIALS(
      "etcd requires authentication, and Lifeboat's client has no credentials ({0})"),
  ETCD_BUSY("the member takes no requests until it has applied more of its log ({0})"),
  ETCD_TOO_LARGE("the request exceeds a size limit of etcd ({0})"),
  ETCD_INVALID("etcd rejects the request as invalid ({0})"),
  ETCD_NO_REVISION("the member does not have this revision ({0})"),
  ETCD_NO_LEADER("no leader takes requests from this member at the moment ({0})"),
  ETCD_WRONG_MEMBER("this member cannot serve the request in its current state ({0})"),
  ETCD_UNHEALTHY(
      "etcd refuses, because too few voters have been connected for the last five seconds ({0})"),
  ETCD_TOO_FEW_STARTED(
      "after this change, too few members would have started to form a quorum ({0})"),
  ETCD_MEMBER_EXISTS("a member with this ID or peer URL already exists ({0})"),
  ETCD_NO_SUCH_MEMBER("etcd has no member with this ID ({0})"),
  ETCD_LEARNER_BEHIND("the learner has not caught up with the leader yet ({0})"),
  ETCD_NOT_A_LEARNER("the member is already a voter ({0})"),
  ETCD_TOO_MANY_LEARNERS("etcd allows no further learner; promote or remove one first ({0})"),
  ETCD_BAD_TRANSFEREE("only a voting member can become the leader ({0})"),
  ETCD_TIMED_OUT("the request timed out in etcd, and may still take effect ({0})"),
  ETCD_INTERRUPTED("the request was interrupted in etcd, and may still take effect ({0})"),
  ETCD_OTHER_ERROR("etcd answered with an error, and the request may still take effect ({0})"),
  ETCD_QUOTA_ACTIVE("a member already has a small quota"),
  ETCD_BAD_FLAG("{0} is not accepted; these flags are: {1*}"),
  ETCD_BAD_DIRECTORY(
      "the data directory of {0} must be in {1}, and be named {2}, which -SOMETHING or .etcd may"
          + " follow; to copy a restored one there, run lifeboat member start {3} --data-dir PATH"),
  ETCD_NOT_OWN_VALUE("--{0} of {1} must be {2}, not {3}"),
  ETCD_RESTORED_FOR_OTHERS(
      "the directory was restored for members at {0*}; restore it again with --name {1}"
          + " --initial-cluster $LIFEBOAT_CLUSTER --initial-advertise-peer-urls ${2}_PEER"),
  ETCD_REPAIR_NEEDS_VOTERS(
      "{0} was not removed, because etcd {1} would not add it again without {2*}; bring them back"
          + " or remove them first"),
  ETCD_REPAIR_NEEDS_PROMOTION(
      "{0} was not removed, because it would return as a learner and etcd allows only one; promote"
          + " or remove {1} first"),
  ETCD_FOREIGN_URL("{0} is not the peer URL of a node here; lifeboat env lists them"),
  ETCD_OTHER_HISTORY(
      "it would run a different cluster than {0*}; stop all members first, or use an empty data"
          + " directory"),
  ETCD_FILES_OF_OLD_ID(
      "it was added with a new ID, but {0} holds the files of an earlier member; move that"
          + " directory away"),
  ETCD_ADD_FIRST("{0} is not a member; add it first with etcdctl member add"),
  ETCD_ADDED_OUTSIDE("etcd lists it as a member, so start it now"),
  ETCD_ADDED_WITH_WRONG_URL(
      "it stands for a member that was added at {0}, where no node listens; correct the URL with"
          + " etcdctl member update {1} --peer-urls=…"),
  ETCD_SAME_HASH("the same hash at revision {0#}: {1*}"),
  ETCD_HASHES_DIFFER("the hashes differ at revision {0#}"),
  ETCD_TOO_FEW_HASHES("fewer than two members reported a hash of the latest revision"),

  // Processes and hosts
  HOST_WITHOUT_EXERCISE(
      "no exercise is running on {0}; join again when the instructor has started one"),
  EXERCISE_ON_HOLD("the instructor has put the exercise on hold"),
  EXERCISE_ENDED("the exercise has ended"),
  SAVING_CHECKPOINT("a checkpoint is being saved; try again in a few seconds"),
  NEEDS_PROCESSES("this needs a process for each node; start a new cluster with processes"),
  NEEDS_HOSTS("all nodes run on this machine; name others with --hosts"),
  FILES_ELSEWHERE("the files are on another machine, where they are scanned at every start"),
  EXIT_BY_SIGNAL("its process was killed by signal {0#}"),
  EXIT_OUT_OF_MEMORY("its process ran out of memory"),
  EXIT_WITH_CODE("its process ended with exit code {0#}: {1?}"),
  HOST_CONNECTION_ENDED("the connection to host {0} has ended"),
  HOST_WITHOUT_LIFEBOAT(
      "Lifeboat was not found on host {0}; copy it there, or set its path in the hosts file"),
  HOST_NOT_REACHED("host {0} cannot be reached: {1?}"),
  HOST_OTHER_VERSION("host {0} has another version of Lifeboat"),
  HOST_SILENT("the host of {0} does not answer"),
  HOST_KEPT_NOTHING("its host kept nothing when the connection ended, so it is rebuilt"),
  /** Only in recordings of earlier versions. */
  NO_SIGSTOP("this operating system cannot suspend a process"),
  NO_PRLIMIT("limiting the files of a process needs Linux and the program prlimit"),
  DISK_LIMITED("the system refuses the writes of {0} to its files"),
  DISK_WIPED("all files of {0} were deleted"),
  DISK_WRITE_TOOK("a write to the disk of {0} took {1#} ms"),
  OUT_OF_RANGE("{0} is not in the range from {1} to {2}"),
  BELOW_MINIMUM("{0} is below its minimum of {1}"),
  DISK_DELAY_RANGE("the delay must be between 1 ms and one minute"),
  MEMORY_LEAKING("{0} leaks memory"),
  CLOCK_AHEAD("the wall clock of {0} is off by {1} s"),
  FAULT_ALREADY_ACTIVE("this fault is already active on {0}"),
  SECONDS_OUT_OF_RANGE("the number of seconds is out of range"),

  // Security
  STRANGER_LET_IN("{0} let the stranger in, who had copied the greeting from unencrypted traffic"),
  NEEDS_SECURITY("certificates are used only at the tolerance level high"),
  KEY_FILE_DAMAGED("{0} is not a key with its certificate; move it away to get a new one"),
  CERTIFICATES_RENEWED("new certificates for {0*}"),
  CERTIFICATE_EXPIRES("the certificate of {0} expires in {1#} s"),
  KEY_REPLACED("{0} uses a key that is not in the address book"),
  STRANGER_REFUSED("{0} refused the stranger"),
  NEEDS_OPERATOR("a viewer may only look"),
  NEEDS_INSTRUCTOR("only an instructor may inject or revert faults"),
  AUDIT_FAILED("the audit log cannot be written: {0?}"),

  // Nodes
  NO_SUCH_NODE("there is no node {0} in this cluster"),
  NOT_RUNNING("{0} is not running"),
  IS_FROZEN("{0} is frozen"),
  IS_STARTING("{0} is still starting"),
  DOES_NOT_ANSWER("{0} does not answer"),
  HANGS_SO_KILL("{0}, so it cannot stop gracefully: kill it and start it again"),
  ALREADY_RUNNING("{0} is already up"),
  STOPPING("{0} is stopping"),
  COMPACTING("{0} is compacting"),
  WAS_REMOVED("{0} was removed"),
  ALREADY_REMOVED("{0} was removed already"),
  REMOVED_SO_ADD("{0} was removed; add it instead"),
  NOT_STARTED("{0} was not started: {1?}"),
  QUARANTINED("{0} is quarantined: {1?}"),
  ENDED_WHILE_STARTING("{0} was ended while it started"),
  ENDED_BEFORE_STOP("{0} was ended before it could stop"),
  ENDED_WHILE_COMPACTING("{0} ended while it compacted"),
  ENDED_WITHOUT_ANSWER("{0} ended without an answer"),
  PROCESS_CHANGED("{0} began or ended a life meanwhile"),
  PROCESS_ENDED("its life has ended"),
  NODE_WAS_KILLED("the node was killed"),
  NODE_WAS_REMOVED("the node was removed"),
  NOT_FROZEN("{0} is not frozen"),
  FILES_IN_USE("{0} opens or closes its files"),

  // Answers
  NO_ANSWER("no answer in time"),
  NO_ANSWER_IN_MS("no answer in {0#} ms"),
  NO_ANSWER_IN_SECONDS("no answer in {0#} s"),
  NO_ANSWER_FROM_NODE("no answer from the node: {0?}"),
  TIME_RAN_OUT("the time ran out"),
  NO_ANSWER_FROM_REPLICAS("no answer from the replicas in time"),
  NO_ANSWER_BY_END("no answer by the end of the run"),
  RUN_ENDED_BEFORE("the run ended before its time came"),
  NOTHING_SENT_YET("nothing was sent"),
  SESSION_ENDED("its session ended before an answer came"),
  TOO_MANY_COMMANDS("too many commands are waiting"),
  TOO_MANY_OPERATIONS("too many operations are waiting"),
  TOO_MANY_SCANS("too many scans are waiting"),
  CLUSTER_CLOSING("the cluster is closing"),
  CLUSTER_CLOSED("the cluster was closed"),
  CLUSTER_NOT_RUNNING("the cluster is not running"),
  FAULTS_LOCKED("faults are blocked until re-armed"),

  // What a command changed before it failed
  PARTLY_DONE("partly done: {0?}; the rest failed: {1?}"),
  DID_BOTH("{0?}, and then {1?}"),
  DID_HAND_OVER("asked {0*} to take over as leader"),
  DID_STOP("stopped {0*}"),
  DID_RESTART("restarted {0*}"),
  DID_ADD("added {0*}"),
  DID_REMOVE("removed {0*}"),
  DID_WRITE_RECORDS("rewrote records of {0*}"),
  DID_REPLACE_FILE("replaced the file of {0*}"),
  DID_WRITE_KEY("wrote the initial value"),
  DID_CUT_VOTES("blocked vote messages for a moment"),
  DID_REVERT("ended the fault"),
  DID_HEAL("ended all faults and locked new ones"),

  // Leadership
  IS_LEADER("{0} leads already"),
  NOT_LEADER("{0} does not lead"),
  NO_LONGER_LEADER("{0} does not lead any more"),
  CANNOT_VOTE("{0} has no vote"),
  IS_CANDIDATE("{0} stands already"),
  DOES_NOT_HEAR_LEADER("{0} does not hear the leader"),
  TRANSFER_IN_PROGRESS("{0} hands over already"),
  TRANSFER_NOT_COMPLETED("{0} has not become leader; an election may have started: {1?}"),
  LACKS_ENTRIES("{0} lacks {1#} entries of {2}, which leads on"),
  LOG_NOT_COMMITTED("{0} leads on: it could not commit its whole log in time"),
  LEADERSHIP_NOT_CONFIRMED("{0} cannot confirm that it leads"),
  STEPPED_DOWN("{0} leads no more, says the node itself"),
  BECAME_CANDIDATE("{0} stands for election, says the node itself"),
  LEADERS_STEPPED_DOWN("{0#} leaders stepped down, say the nodes themselves"),
  CANDIDATES_TOGETHER("{0*} stand in term {1#}; messages lost: {2#}"),
  SPLIT_VOTE_NEEDS_THREE("votes can be split among at least three voters"),
  NO_LEADER_TO_SPLIT("nobody leads whose followers could be split"),
  TWO_FOLLOWERS_NEEDED("two followers must run, to stand against each other"),
  LEADER_STAYED("the leader did not step down: {0?}"),
  PERIOD_TOO_SHORT("the period must be at least {0#} ms"),
  ALREADY_FLAPPING("the leader flaps already"),

  // Members
  CHANGE_IN_PROGRESS("another change is under way: {0?}"),
  ADDING("adding {0}"),
  REMOVING("removing {0}"),
  CHANGE_NOT_COMMITTED(
      "another change is under way, or the leader has not committed an entry of its term yet"),
  CLIENT_IS_NO_MEMBER("the client cannot be a member"),
  ALREADY_MEMBER("{0} is a member already"),
  NO_MEMBER("{0} is no member"),
  LAST_MEMBER("{0} is the last member"),
  LAST_VOTER("{0} is the last voter"),
  NO_LEADER_TO_ADD("nobody leads who could add {0}"),
  NO_LEADER_TO_REMOVE("nobody leads who could remove {0}"),
  CANNOT_ADD_WITHOUT_QUORUM(
      "the quorum is lost: {0#} of {1#} run; no node can be added before a majority is back"),
  CANNOT_REMOVE_WITHOUT_QUORUM(
      "the quorum is lost: {0#} of {1#} run; no node can be removed before a majority is back"),
  WOULD_LOSE_QUORUM("without {0} only {1#} of {2#} would run: the quorum would be lost"),
  QUORUM_EXISTS(
      "a majority of the members is running and connected, so there is no quorum to recover"),
  RECOVERING_QUORUM("{0} is stopped for the recovery of the quorum"),
  SURVIVOR_DAMAGED(
      "the files of {0} are damaged; choose another survivor, or restore a backup into a new"
          + " cluster"),
  SURVIVOR_EMPTY("{0} has no log; choose another survivor"),
  RECOVERED_NOT_SERVING("the survivor has not answered a client yet: {0?}"),
  RECOVERY_UNFINISHED(
      "the recovery was interrupted, and is completed when the data directory is opened again:"
          + " {0?}"),
  QUORUM_RECOVERED(
      "{0} is the only member; acknowledged writes lost: {1#}; the old files are in {2?}"),
  TOO_FEW_WOULD_ANSWER("only {0#} of the {1#} voters there would be answer"),
  CONFIGURATION_NOT_COMMITTED("the configuration without {0} is not committed"),
  REMOVAL_ROLLED_BACK("the removal of {0} was not committed, and was rolled back"),
  REMOVAL_NOT_SETTLED(
      "no leader has committed the removal of {0} yet; the next one will complete it or roll it"
          + " back"),
  NOT_VOTING_YET("{0} does not vote after {1#} ms; it goes on trying"),
  ENDED_BEFORE_VOTING(
      "{0} was ended before it voted; it may be a member already: start it, or remove it"),
  MAY_BE_LEARNER("{0}; {1} may already be a learner, so start it or remove it"),
  FILES_NOT_DELETED("its files could not be deleted: {0}"),

  // Rolling restart
  ROLLING_RESTART_IN_PROGRESS("a rolling restart is under way"),
  ALL_MUST_RUN("all nodes must be running, or the quorum might be lost"),
  LINKS_CUT("links between nodes are cut"),
  ALL_MUST_BE_LINKED("links between nodes are cut, and the quorum might be lost"),
  ALL_MUST_ANSWER("not every node answers, and the quorum might be lost"),
  OTHERS_BEHIND("the others had not caught up after {0#} ms"),
  NOT_CAUGHT_UP("{0} had not caught up after {1#} ms; the rest was left"),
  REST_NOT_RESTARTED("{0} and the rest were left: {1?}"),

  // The log
  LOG_IN_ONE_SEGMENT(
      "the log of {0} fits one segment of {1#} KiB; only whole segments can be dropped"),
  LOG_COMPACTED("the log begins at index {0#}, the snapshot covers up to {1#}"),
  LOG_WITHOUT_SNAPSHOT(
      "the log now begins at index {0#} but no complete snapshot on disk covers what came before;"
          + " do not stop {1} before it has taken another"),
  COMPACTED_NOT_READ("compacted, but the files could not be read back: {0}"),

  // Links and messages
  ALREADY_ISOLATED("{0} is isolated already"),
  NOT_ISOLATED("{0} is not isolated"),
  TWO_GROUPS_NEEDED("two groups are needed that are not empty and share no node"),
  BRIDGE_NEEDS_THREE("a bridge needs at least three nodes"),
  RING_NEEDS_FOUR("a majorities ring needs at least four nodes"),
  LINK_NEEDED("at least one link is needed"),
  NO_LINK_TO_ITSELF("a node has no link to itself"),
  MESSAGE_ACTIONS("a message between two endpoints can be dropped, held or doubled"),
  ANSWERED_ONCE("nobody waits for the answer to a request a second time"),
  MESSAGES_REFUSED("{0#} messages refused on {1}→{2}"),
  MESSAGES_UNANSWERED("{0#} messages unanswered on {1}→{2}"),
  MESSAGES_DISTURBED("messages: {0*}"),
  COUNT_LOST("{0#} lost"),
  COUNT_DELAYED("{0#} delayed"),
  COUNT_HELD("{0#} held"),
  COUNT_DOUBLED("{0#} doubled"),
  COUNT_REORDERED("{0#} reordered"),
  MESSAGE_DROPPED("message {0#} on {1}→{2} dropped"),
  MESSAGE_HELD("message {0#} on {1}→{2} held"),
  MESSAGE_RELEASED("message {0#} on {1}→{2} released"),
  MESSAGE_DOUBLED("message {0#} on {1}→{2} doubled"),
  MESSAGE_NOT_IN_FLIGHT("message {0#} is not on its way any more"),
  MESSAGE_ALREADY_HELD("message {0#} is held already"),
  MESSAGE_ARRIVED("it had arrived before it could be held"),
  NO_SUCH_FAULT("no fault {0} is active"),
  REVERT_FAILED("the revert of {0} did not succeed: {1?}"),

  // Load
  OVERLOAD_FACTOR("the factor of an overload is from 0.5 to 4"),
  BURST_RATE("a burst has from 1 to {0#} operations a second"),
  HOT_KEY_SHARE("a hot key takes from 1 to 100 percent"),
  MORE_OPERATIONS("{0#} operations more were started"),
  OPERATIONS_OF_ONE_KEY("{0#} operations went to one key"),

  // Injected damage
  DAMAGE_RANGE("expected an index of 0 or more and at most 64 bits"),
  NO_FILES_TO_DAMAGE("{0} has no files, or is opening them"),
  LAST_SOUND_FILES(
      "fewer than a majority of sound copies would be left; ask for it even so to do it"),
  LAST_SOUND_REPLICAS(
      "with {0} damaged fewer than a majority of the replicas would be sound; ask twice to do it"
          + " all the same"),
  NOTHING_CHANGED("nothing changed"),
  READS_AS_BEFORE("{0} reads as before from byte {1#} on"),
  ONLY_ONE_RECORD("there is only one record"),
  NO_COMMITTED_RECORD("there is no record that is committed"),
  BITS_CHANGED("{0}, from byte {1#}: {2#} of {3#} bits differ, read back"),
  RECORD_BITS_CHANGED("{0}, index {1#}, from byte {2#}: {3#} of {4#} bits differ, read back"),
  NO_SUCH_KEY("{0} holds no such key"),
  STORES_DIFFER("the members already differ in {0}; replace the wrong one first"),
  VALUE_CHANGED("{0} holds {1} under {2}, where it held {3}"),
  WRONG_WRITE_PENDING("{0} waits for a write to apply wrongly already"),
  ENDED_BEFORE_WRITE("the life of {0} ended before a write came"),
  APPLIED_WRONGLY(
      "{0} applied index {1#} otherwise than the log says: it holds {2} under {3}, where the log"
          + " has {4}"),

  // Findings of scans
  FILES_DAMAGED("its files are damaged"),
  FILES_LEFT("{0?}; its files were left as they are"),
  FILES_LEFT_WITH_FINDINGS("{0?}; {1#} findings in all; its files were left as they are"),
  RECORDS_BEHIND("{0?}; {1#} sound records are behind it"),
  AT_INDEX("{0}, index {1#}"),
  CORRUPT_RECORD("a record is damaged ({0?})"),
  TORN_TAIL("the log ends within a record ({0?})"),
  BAD_SEGMENT_HEADER("the header of a segment is damaged ({0?})"),
  MISSING_SEGMENT("entries are missing ({0?})"),
  MISSING_PREFIX("its log begins after what its snapshots cover ({0?}): it has lost entries"),
  MISSING_TAIL("it has lost entries that it had acknowledged ({0?})"),
  EMPTY_DISK("its disk is empty, so it has forgotten its log and its votes"),
  BAD_SNAPSHOT("a snapshot is damaged ({0?})"),
  INCOMPLETE_SNAPSHOT("a snapshot is not complete ({0?})"),
  BAD_VOTE("the term or the vote is damaged ({0?})"),
  LOST_VOTE("it is not known any more how it voted ({0?})"),
  BAD_CONFIGURATION("its configuration is damaged ({0?})"),
  CHANGED_SINCE_STOP("it is not what was sealed ({0?})"),
  CHANGED_VALUE("a value in memory was changed ({0})"),
  BAD_CHECKSUMS("the checksums kept beside its files are damaged ({0?})"),
  VOTE_FILE_DAMAGED(
      "its vote file {0} is damaged: it has forgotten whom it voted for and must not vote; its"
          + " files were left as they are"),
  SOUND("sound: {0#} records"),
  SOUND_BUT_TAIL("sound up to a torn last record"),
  NO_JOURNAL("there is no journal"),
  RECORD_RANGE("expected 1 to {0#} records from index 1 on"),

  // Repairs
  REPAIR_IN_PROGRESS("{0} is being repaired"),
  JOINED_AGAIN("joined anew and votes"),
  ADDED_LATER("{0?}; Lifeboat keeps trying to add {1*} again"),
  REPAIR_NEEDS_RECOVERY(
      "too many voters are quarantined to elect a leader; recover the quorum from an intact node,"
          + " or restore a backup into a new cluster"),
  REPAIR_NEEDS_ELECTION(
      "no leader is elected, and the intact copies are no majority; if this lasts, stop {0} and"
          + " recover the quorum from an intact node"),
  REPAIR_NEEDS_QUORUM(
      "there is no quorum without {0}; waiting for {1*} to run, be connected and catch up"),
  REPAIR_NEEDS_VOTERS("the other voters are too few for a quorum without {0}"),
  REPAIR_NEEDS_LEADER("there is no leader"),
  REPAIR_NEEDS_SOURCE("{0} cannot reach a running member with an intact copy"),
  COPY_STILL_NEEDED(
      "the files of {1*} are damaged, so the quorum needs the intact copy on {0}; repair those"
          + " files first"),
  LAST_INTACT_COPY("{0} has the last intact copy; repair the other members first"),
  STATE_DISPUTED(
      "the states of {0*} differ, and it is not known which one is right; bring back any missing"
          + " member, or write the keys that differ again"),
  STATE_NOT_SNAPSHOTTED(
      "the state of {0} differs from that of other replicas, and a snapshot would make it"
          + " permanent"),
  MUST_BE_STOPPED("{0} must be stopped or quarantined for that"),
  NO_DAMAGE("no damage was found"),
  REBUILD_INSTEAD("{0?}; rebuild it"),
  STILL_DAMAGED("it is still damaged afterwards: {0?}"),
  NO_LONGER_DAMAGED("nothing is damaged any more"),
  RECORDS_REPAIRED("{0#} records: {1?}"),
  NO_RECORD_DAMAGED("no record is damaged"),
  TOO_MUCH_DAMAGED("too much is damaged"),
  MORE_THAN_RECORDS_DAMAGED("not only single records are damaged: {0}"),
  NO_MAJORITY_HAS_RECORD(
      "index {0#}: no majority of members agrees on what is committed there ({1#} of {2#} have"
          + " it)"),
  RECORD_HAS_OTHER_LENGTH("index {0#}: the place has {1#} bytes, and the peers' record {2#}"),
  RECORD_IS_ANOTHER(
      "index {0#}: neither the checksum nor the content is that of the peers' record"),
  RECORD_NOT_PROVEN(
      "index {0#}: nothing proves that the node held what the peers have committed there"),
  LATER_RECORD_MATCHES("its sound record {0#} has the committed term (Log Matching)"),
  KNEW_COMMITTED("it knew the index to be committed"),
  SAME_CONTENT("its content is the peers'"),

  // Comparing replicas
  SAME_STATE("at index {0#} {1*} have the same state"),
  SAME_STATE_OTHERS_UNKNOWN("at index {0#} {1*} have the same state; the others are not known"),
  REPLICAS_DIFFER("at index {0#} the replicas differ, and no majority tells who is wrong"),
  DIFFERS_FROM_MAJORITY("at index {0#} {1*} differs from the majority"),
  MEMORY_CHANGED("{0?}; the memory of {1*} was changed by something else than its log"),
  NO_REPLICA_AT_MARK("no replica came to the mark in time"),
  ONLY_SOME_AT_MARK("only {0*} came to the mark in time"),
  ONE_REPLICA_RUNNING("only one replica is running"),

  // Backups
  BACKUP_IN_PROGRESS("a backup is being written or read already"),
  INTERRUPTED("interrupted by an error: {0}"),
  COMMAND_INTERRUPTED("the command was interrupted by an error: {0}"),
  NO_MAJORITY_TO_BACK_UP(
      "the replicas differ and no majority tells which is right, or the memory of all was changed;"
          + " a backup could keep the wrong"),
  NOTHING_TO_BACK_UP("there is nothing to back up yet"),
  BACKED_UP("{0}, {1#} keys at index {2#} from {3}, written and read again"),
  BACKED_UP_TEMPORARILY(
      "{0}, {1#} keys at index {2#} from {3}, written and read again; the data directory is"
          + " temporary: the backup vanishes with it"),
  BACKUP_SOUND("{0} is sound: {1#} keys at index {2#}"),
  NO_BACKUP("there is no backup {0}, and no other"),
  NO_SUCH_BACKUP("there is no backup {0}; there are {1}"),
  NOT_EMPTY(
      "the cluster holds {0#} keys; a backup is restored into an empty one only, with its load"
          + " off"),
  LOAD_UNDER_WAY("{0#} operations of the load still wait for an answer"),
  STATE_NOT_BACKED_UP("the present state could not be backed up, so nothing was replaced"),
  WRITTEN_DURING_RESTORE("a client wrote during the restore, so nothing was replaced"),
  RESTORE_DROPPED("the cluster dropped the staged backup, so nothing was replaced"),
  RESTORE_NOT_KNOWN("the backup was restored whole or not at all: {0?}"),
  // Only in recordings of versions that restored piece by piece: from here to RESTORED_DIFFERENT,
  // except for AFTER_TRIES.
  STATE_NOT_REMOVED("not all keys were removed: {0?}; the newest backup holds the state before"),
  PIECE_REFUSED("the cluster refused a piece, because it holds other entries by now"),
  AFTER_TRIES("{0?}, after {1#} tries"),
  PIECES_BEFORE("{0?}; {1#} pieces before are in"),
  ANSWER_OF_ONE_NODE("an answer of {0} alone"),
  RESTORED_NOT_COMPARED("restored, but no replica came to the mark in time to compare"),
  RESTORED_DIFFERENT("after it {0} is not the state of the backup, {1}"),
  RESTORED("{0#} keys restored; at index {1#} the digest is that of the backup, {2}"),
  RESTORED_UNDOING("keys restored: {0#}; acknowledged writes undone: {1#}"),
  RESTORED_UNCOUNTED(
      "keys restored: {0#}; it is not known how many acknowledged writes were undone"),
  DAMAGED_STATE_KEPT(
      "{0?}; no replica was known to be intact, so the previous data is kept in {1}"),
  RESTART_AFTER_RESTORE("{0?}; restart {1} to clear the damage in memory"),

  // Clients' requests
  READ_VALUE("{0} (index {1#})"),
  READ_NOTHING("no value"),
  SEARCH_TOO_LONG("keys of more than {0#} characters are not listed; read such a key instead"),
  FROM_WRONG_REPLICA("{0?} from the replica of {1}, which is known to be wrong"),
  MAY_BE_BEHIND("{0?}, as {1} has it; may be behind"),
  NO_LEADER_REACHED("no leader could be reached; nothing was sent"),
  WRITES_REFUSED("the gateway refuses writes"),
  WRITES_REFUSED_BECAUSE("the gateway refuses writes: {0?}"),
  REQUESTS_REFUSED("the gateway refuses requests of this kind and priority"),
  REQUESTS_REFUSED_BECAUSE("the gateway refuses requests of this kind and priority: {0?}"),
  BECAUSE_OF_POLICY("the policy decides so"),
  BECAUSE_OF_LEVEL("an operator chose this service level"),
  BECAUSE_OF_SWITCH("an operator turned a switch"),
  BECAUSE_OF_LOADING("the switches, the service level or the policy are still being loaded"),
  BECAUSE_OF_QUORUM("without a quorum nothing can be committed"),
  WRITE_TOO_LARGE(
      "the key and the value do not fit into one log entry, which holds 64 KiB or half a segment,"
          + " whichever is less"),
  QUEUED_TOO_LONG("it waited until its patience was over; nothing was sent"),
  CLIENT_WITHOUT_QUORUM(
      "there is no quorum on the client’s side ({0#} of {1#} voters, {2#} needed)"),
  BREAKER_OPEN("the circuit breaker is open; nothing was sent"),
  /** Only in recordings of versions whose gateway had a rate limit. */
  RATE_LIMITED("too many requests in this second; nothing was sent"),
  NO_SOUND_REPLICA("no running replica that is known to be sound answers"),
  REFUSED_BY_STORE("the store refused the request"),
  OVER_QUOTA(
      "the store is full: its quota of {0#} MiB has no room for this write; delete keys with HTTP"
          + " DELETE"),
  BACKUP_TOO_LARGE(
      "the backup has {0#} MiB, but only {1#} MiB fit into memory next to the present data; delete"
          + " keys, or give Lifeboat a larger heap"),
  COPY_STALLED("no part of the state has come from {0} for {1#} s"),
  COPY_OUTDATED("too much was written while the state of {0} was copied"),
  CONNECTION_REFUSED("the node refused the connection"),
  MEMORY_DAMAGED(
      "a value in the memory of this node is not as it was applied, so it answers nothing until it"
          + " is rebuilt or restarted"),
  KEY_OF_LOAD("an outside client may only read the keys of the load"),
  OLD_LOAD_DELETED("load keys of earlier runs deleted: {0#}"),
  NO_OLD_LOAD("the store has no load keys of earlier runs"),
  KEY_LENGTH("a key must have 1 to {0#} characters"),
  KEY_AND_VALUE_SIZE("a key and its value may have at most {0#} bytes together, in UTF-8"),
  NOT_UNICODE("the key or the value has an unpaired surrogate, which UTF-8 cannot store"),
  KEY_HAS_VALUE("the key already has a value"),
  WRITES_PAUSED("writes are paused while the data is restored or checked"),
  RESERVED_KEYS("keys that begin with {0} are the console's own"),

  // Degradation
  NAME_NEEDED("who turns it has a name, and name and reason have at most {0#} characters"),
  DURATION_RANGE("it lasts from 1 ms to 24 hours"),
  NOT_REPLICATED("without a quorum it cannot be replicated"),
  NOT_REPLICATED_USE_LOCAL(
      "without a quorum it cannot be replicated; the local kill switch can be turned"),
  LOCAL_SETTING_NOT_KEPT("it applies, but a restart would undo it until the quorum returns: {0?}"),
  LEVEL_WITHOUT_POLICY("no policy decides at this tolerance level; medium has one");

  private final String english;

  Explanation(String english) {
    this.english = english;
  }

  @Override
  public String english() {
    return english;
  }

  /**
   * An explanation that was recognised in a text.
   *
   * @deprecated outcomes and facts have their explanation as a {@link Phrase}
   */
  @Deprecated
  public record Found(Explanation explanation, List<Object> arguments) {
    public Found {
      arguments = List.copyOf(arguments);
    }

    private static Object of(Object argument) {
      return argument instanceof Phrase(Explanation code, List<Object> arguments)
          ? new Found(code, arguments.stream().map(Found::of).toList())
          : argument;
    }
  }

  /** The English text with these arguments. */
  public String with(Object... arguments) {
    return of(arguments).toString();
  }

  /** Arguments of the right types, for tests of all explanations. */
  public Object[] sampleArguments() {
    return Phrase.PLACEHOLDER
        .matcher(english)
        .results()
        .sorted(Comparator.comparing(placeholder -> placeholder.group(1)))
        .map(placeholder -> sample(Integer.parseInt(placeholder.group(1)), placeholder.group(2)))
        .toArray();
  }

  private static Object sample(int index, String type) {
    return switch (type) {
      case "#" -> index + 2L;
      case "*" -> List.of("n1", "n2");
      case "?" -> "something";
      default -> "n" + (index + 1);
    };
  }

  /**
   * Recognises the explanation that a text came from; empty when there is none.
   *
   * @deprecated outcomes and facts have their explanation as a {@link Phrase}
   */
  @Deprecated
  public static Optional<Found> find(String text) {
    return Found.of(LegacySentences.parse(text)) instanceof Found found
        ? Optional.of(found)
        : Optional.empty();
  }
}
