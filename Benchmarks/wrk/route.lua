-- wrk script: repeatedly looks up the routes of numbers. Argument: a file with one number per line.
function init(args)
    numbers, place, refused = {}, 0, 0
    for line in io.lines(args[1]) do table.insert(numbers, line) end
    place = math.random(#numbers)
end

function request()
    place = place % #numbers + 1
    return wrk.format("GET", "/v1/numbers/" .. numbers[place] .. "/route")
end

function response(status)
    if status ~= 200 then refused = refused + 1 end
end

local all = {}
function setup(thread) table.insert(all, thread) end

function done(summary, latency)
    local refused = summary.errors.connect + summary.errors.read + summary.errors.write + summary.errors.timeout
    for _, thread in ipairs(all) do refused = refused + thread:get("refused") end
    io.write(string.format('{"requests":%d,"perSecond":%d,"p50":%.2f,"p99":%.2f,"refused":%d}\n',
        summary.requests, summary.requests / (summary.duration / 1e6), latency:percentile(50) / 1000, latency:percentile(99) / 1000, refused))
end
