# Conservative: an old answer is worse than none.
# For data that others act on, such as balances and locks. Nothing stale is ever handed out;
# who cannot be answered in full waits for a short election, and is refused otherwise.

def decide(r, h):
    if r.kind == "ADMIN":
        return "FULL"

    # Without a leader that has quorum nothing can be confirmed.
    if not h.hasQuorum:
        return "READ_ONLY" if r.kind == "WRITE" else "SHED"
    if not h.leaderKnown:
        return "SHED" if r.priority == "BATCH" else "QUEUED"

    if r.kind == "WRITE" and h.diskFreeRatio < 0.05:
        return "READ_ONLY"

    # Any intact replica may answer these, but only while it is up to date.
    if r.kind in ("LOCAL_READ", "SCAN") and h.staleMillis > 1000:
        return "SHED"

    # Of fewer than 100 samples the 99th percentile is the slowest one alone.
    slow = h.samples >= 100 and h.p99Millis > 1000
    failing = h.samples >= 50 and h.errorRate > 0.2
    overloaded = h.queueDepth > 200 or slow or failing
    if overloaded and r.priority != "CRITICAL":
        return "SHED" if r.priority == "BATCH" else "QUEUED"
    return "FULL"
