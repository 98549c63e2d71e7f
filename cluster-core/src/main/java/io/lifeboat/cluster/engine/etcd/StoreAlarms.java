package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.StoreAlarmKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports etcd's alarms, and whether it asks for credentials. Thread-safe. */
final class StoreAlarms {
  private static final Pattern MEMBER = Pattern.compile("memberID: ?(\\d{1,20})");

  private final FactSink facts;
  private final MemberList list;

  /** By etcd's text. An alarm keeps its subject when its member is removed. */
  private final Map<String, Fact.StoreAlarm> raised = new LinkedHashMap<>();

  private boolean isOutOfSpace;
  private boolean needsCredentials;

  StoreAlarms(FactSink facts, MemberList list) {
    this.facts = facts;
    this.list = list;
  }

  synchronized boolean isOutOfSpace() {
    return isOutOfSpace;
  }

  /** Takes the leader's alarms, each in the form "memberID:123 alarm:CORRUPT". */
  synchronized void onAlarms(List<String> listed, long storeBytes) {
    List<String> others = new ArrayList<>(listed);
    if (others.removeIf(text -> text.endsWith("NOSPACE")) != isOutOfSpace) {
      isOutOfSpace = !isOutOfSpace;
      offer(new Fact.SpaceAlarm(isOutOfSpace, storeBytes));
    }
    for (String text : List.copyOf(raised.keySet())) {
      if (!others.remove(text)) {
        Fact.StoreAlarm was = Objects.requireNonNull(raised.remove(text));
        offer(new Fact.StoreAlarm(was.type(), was.subject(), false));
      }
    }
    for (String text : others) {
      Fact.StoreAlarm alarm =
          text.endsWith("CORRUPT")
              ? new Fact.StoreAlarm(StoreAlarmKind.CORRUPT, memberIn(text), true)
              : new Fact.StoreAlarm(StoreAlarmKind.OTHER, text, true);
      raised.put(text, alarm);
      offer(alarm);
    }
  }

  /** etcd names no member if it cannot tell which one differs. */
  private String memberIn(String text) {
    Matcher member = MEMBER.matcher(text);
    if (!member.find()) {
      return "";
    }
    long id = Long.parseUnsignedLong(member.group(1));
    String hex = Long.toHexString(id);
    return list.nodeWithId(id).map(node -> node + " (" + hex + ")").orElse(hex);
  }

  synchronized void setNeedsCredentials(boolean needs) {
    if (needs != needsCredentials) {
      needsCredentials = needs;
      offer(new Fact.StoreAlarm(StoreAlarmKind.NO_CREDENTIALS, "", needs));
    }
  }

  private void offer(Fact fact) {
    facts.offer(FactRecord.CONDUCTOR, fact);
  }
}
