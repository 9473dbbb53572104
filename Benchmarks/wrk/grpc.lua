-- Lets grpc_load.c run a script that has wrk's functions, on one thread, and gives that script enough of protobuf.
-- `request` returns a method's path and a message. `response` receives the grpc-status, and the message or the error's text.
local grpc = {}

local function varint(value)
    if value < 128 then return string.char(value) end
    return string.char(value % 128 + 128) .. varint(math.floor(value / 128))
end

local function read_varint(message, place)
    local byte = message:byte(place)
    if byte < 128 then return byte, place + 1 end
    local rest, after = read_varint(message, place + 1)
    return byte - 128 + 128 * rest, after
end

-- Encodes a field that holds an integer, a Boolean or an enumeration's value.
function grpc.integer(field, value)
    return varint(field * 8) .. varint(value)
end

-- Encodes a field that holds bytes or a message.
function grpc.bytes(field, value)
    return varint(field * 8 + 2) .. varint(#value) .. value
end

-- Returns an integer field, which is 0 if it is absent. The message may have no fixed-width fields.
function grpc.read_integer(message, field)
    local place, tag, value = 1
    while place <= #message do
        tag, place = read_varint(message, place)
        value, place = read_varint(message, place)
        if tag == field * 8 then return value end
        if tag % 8 == 2 then place = place + value end
    end
    return 0
end

local times = {}

function on_start(...)
    setup({ set = function(_, name, value) _G[name] = value end, get = function(_, name) return _G[name] end })
    init({ ... })
    -- wrk builds its first request only to validate it, and `records.known` relies on that.
    request()
end

function on_response(status, message, microseconds)
    times[#times + 1] = microseconds
    response(status, nil, message)
end

function on_end(duration, calls_in_flight)
    -- Like wrk, this adds the requests that a stalled client would have sent meanwhile, so the percentiles are comparable.
    local count = #times
    local interval = duration / math.floor(count / calls_in_flight)
    for i = 1, count do
        for missed = times[i] - interval, interval, -interval do times[#times + 1] = missed end
    end
    table.sort(times)
    local latency = { percentile = function(_, percent) return times[math.ceil(#times * percent / 100)] or 0 end }
    -- A broken connection ends grpc_load, so it has no errors to count.
    done({ duration = duration, errors = { connect = 0, read = 0, write = 0, timeout = 0 } }, latency)
end

return grpc
