-- 策略决定在无法服务所有请求时如何处理请求。
--   lifeboat check FILE.lua       报告错误，并显示其决定
--   lifeboat --policy FILE.lua
-- 如需 Python，请从这里开始： lifeboat new policy --from conservative.py
--
-- r.kind      "WRITE", "LINEARIZABLE_READ", "LOCAL_READ", "SCAN", "ADMIN"
-- r.priority  "CRITICAL", "NORMAL", "BATCH"
-- h           hasQuorum, leaderKnown, queueDepth, p99Millis, errorRate, samples, checksumOk, …
-- 返回值      "FULL", "STALE_READ", "QUEUED", "READ_ONLY", "SHED"
function decide(r, h)
  if r.kind == "ADMIN" then
    return "FULL"
  end
  -- 没有法定多数时拒绝写入，并由副本回答读取。
  if not h.hasQuorum then
    return r.kind == "WRITE" and "READ_ONLY" or "STALE_READ"
  end
  -- 过载时拒绝批量请求，并优先服务关键请求。
  if h.queueDepth > 200 and r.priority ~= "CRITICAL" then
    return r.priority == "BATCH" and "SHED" or "QUEUED"
  end
  return "FULL"
end
