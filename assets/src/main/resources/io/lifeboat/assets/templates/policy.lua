-- A policy decides how requests are handled when not all of them can be served.
--   lifeboat check FILE.lua       reports mistakes, and shows what it decides
--   lifeboat --policy FILE.lua
-- For Python, start from: lifeboat new policy --from conservative.py
--
-- r.kind      "WRITE", "LINEARIZABLE_READ", "LOCAL_READ", "SCAN", "ADMIN"
-- r.priority  "CRITICAL", "NORMAL", "BATCH"
-- h           hasQuorum, leaderKnown, queueDepth, p99Millis, errorRate, samples, checksumOk, …
-- results     "FULL", "STALE_READ", "QUEUED", "READ_ONLY", "SHED"
function decide(r, h)
  if r.kind == "ADMIN" then
    return "FULL"
  end
  -- Without a quorum, refuse writes, and let a replica answer reads.
  if not h.hasQuorum then
    return r.kind == "WRITE" and "READ_ONLY" or "STALE_READ"
  end
  -- Under overload, refuse batch requests, and serve the critical ones first.
  if h.queueDepth > 200 and r.priority ~= "CRITICAL" then
    return r.priority == "BATCH" and "SHED" or "QUEUED"
  end
  return "FULL"
end
