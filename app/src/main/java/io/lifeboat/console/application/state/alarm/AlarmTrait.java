package io.lifeboat.console.application.state.alarm;

/** What sets a kind of alarm apart. Most kinds have few of these, or none. */
enum AlarmTrait {
  /** There is one alarm for each node, and its title takes the node. */
  PER_NODE,
  /** Its details are a more exact title. */
  DETAILED_TITLE,
  /** It says what clients get, and not why. */
  ABOUT_CLIENTS,
  /** It is about the program that depends on the cluster. */
  ABOUT_WORKERS,
  /** It leaves the cause open, as the alarms about clients do. */
  SYMPTOM,
  /** The makers of an external engine define it, on its members' own metrics. */
  ALERT,
  /** A replica is known to be damaged, for which a policy degrades the service. */
  DAMAGE,
  /** The store refuses writes. That looks like overload at the gateway, which counts refusals. */
  REFUSES_WRITES,
  /** Clients notice it at once, so it explains the alarms about the service that follow. */
  DISRUPTS
}
