package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;

/**
 * Everything that the timeline draws, with its name, in the order of the legend. Of two marks in
 * one place, the one that comes first here is drawn.
 */
enum Symbol {
  // Lines across all lanes
  SAFETY_BROKEN(TimelineMsg.MARK_SAFETY_BROKEN),
  FACTS_MISSING(TimelineMsg.MARK_FACTS_MISSING),
  MOMENT(TimelineMsg.MARK_MOMENT),

  // Marks
  DAMAGE(TimelineMsg.MARK_DAMAGE),
  REPAIR(TimelineMsg.MARK_REPAIR),
  NOTE(TimelineMsg.MARK_NOTE),
  COMMAND(TimelineMsg.MARK_COMMAND),
  VOTE_REFUSED(TimelineMsg.MARK_VOTE_REFUSED),
  VOTE(TimelineMsg.MARK_VOTE),
  POLL(TimelineMsg.MARK_POLL),
  SUSPECTED(TimelineMsg.MARK_SUSPECTED),
  CONFIGURATION(TimelineMsg.MARK_CONFIGURATION),
  MESSAGE(TimelineMsg.MARK_MESSAGE),
  COMPACTION(TimelineMsg.MARK_COMPACTION),

  // Bands
  NO_LEADER(TimelineMsg.BAND_NOBODY),
  OUTAGE(TimelineMsg.BAND_OUTAGE),
  REFUSED(TimelineMsg.BAND_REFUSED),
  PAUSED(TimelineMsg.BAND_PAUSED),
  IDLE(TimelineMsg.BAND_IDLE),
  SERVED(TimelineMsg.BAND_SERVED),
  FAULT(TimelineMsg.BAND_FAULT),
  CUT_OFF(TimelineMsg.BAND_CUT_OFF),
  PARTLY_CUT(TimelineMsg.BAND_PARTLY_CUT),
  KILLED(FactsMsg.STATUS_KILLED),
  QUARANTINED(DetectionMsg.STATUS_QUARANTINED),
  DAMAGED(TimelineMsg.BAND_DAMAGED),
  FROZEN(FactsMsg.STATUS_FROZEN),
  STOPPED(FactsMsg.STATUS_STOPPED),
  REMOVED(FactsMsg.STATUS_REMOVED),
  STARTING(FactsMsg.STATUS_STARTING),
  STALE_LEADER(FactsMsg.ROLE_STALE_LEADER),
  LEADER(TimelineMsg.LANE_LEADER),
  ELECTED(TimelineMsg.BAND_ELECTED),
  CANDIDATE(FactsMsg.ROLE_CANDIDATE),
  FOLLOWER(FactsMsg.ROLE_FOLLOWER),
  NON_VOTER(TimelineMsg.BAND_NON_VOTER);

  @SuppressWarnings("ImmutableEnumChecker") // every key is a constant of an enum
  private final MessageKey word;

  Symbol(MessageKey word) {
    this.word = word;
  }

  Text word() {
    return Text.of(word).capitalised();
  }

  boolean crossesLanes() {
    return compareTo(MOMENT) <= 0;
  }

  static Symbol of(TimelineMark.Kind mark) {
    return switch (mark) {
      case COMMAND -> COMMAND;
      case NOTE -> NOTE;
      case POLL -> POLL;
      case VOTE -> VOTE;
      case VOTE_REFUSED -> VOTE_REFUSED;
      case CONFIGURATION -> CONFIGURATION;
      case COMPACTION -> COMPACTION;
      case MESSAGE -> MESSAGE;
      case SAFETY_BROKEN -> SAFETY_BROKEN;
      case SUSPECTED -> SUSPECTED;
      case DAMAGE -> DAMAGE;
      case REPAIR -> REPAIR;
      case FACTS_MISSING -> FACTS_MISSING;
    };
  }
}
