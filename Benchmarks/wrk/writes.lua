-- What the load scripts for e164 and etcd share: their first six arguments, their counters and their report.
-- Arguments: workload, first position, threads, records per request, the percentage of requests that are linearizable
-- reads, and how many records the first run left for reading.
records = require("records")
local threads = {}

function setup(thread)
    thread:set("thread_number", #threads)
    table.insert(threads, thread)
end

function start(args)
    records.start(args[1], tonumber(args[2]), thread_number, tonumber(args[3]))
    batch, reads, known = tonumber(args[4]), tonumber(args[5]), tonumber(args[6])
    accepted, read, refused, position = 0, 0, 0, records.position
end

function is_read()
    return reads > 0 and math.random(100) <= reads
end

function take()
    local number, body = records.take()
    position = records.position
    return number, body
end

function count_refusal(status, body)
    refused = refused + 1
    if refused == 1 then io.stderr:write("first refusal: ", status, " ", body, "\n") end
end

function done(summary, latency)
    local accepted, read, refused, position = 0, 0, 0, 0
    for _, thread in ipairs(threads) do
        accepted = accepted + thread:get("accepted")
        read = read + thread:get("read")
        refused = refused + thread:get("refused")
        position = math.max(position, thread:get("position"))
    end
    io.write(string.format(
        '{"perSecond": %.0f, "p50": %.3f, "p99": %.3f, "accepted": %d, "refused": %d, "errors": %d, "position": %d}\n',
        (accepted + read) / (summary.duration / 1e6), latency:percentile(50) / 1000, latency:percentile(99) / 1000, accepted,
        refused, summary.errors.connect + summary.errors.read + summary.errors.write + summary.errors.timeout, position))
end
