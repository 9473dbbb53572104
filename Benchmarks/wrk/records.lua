-- The numbers and fields that every load generator sends, so that all systems receive the same records.
--
-- A workload is a sequence of distinct numbers. A run starts at the position where the previous run ended, and its
-- threads take turns, so no number is requested twice.
local records = {}

local area_codes = { 209, 210, 212, 213, 214, 215, 216, 217, 218, 219 }
local offices = {}
for office = 200, 999 do
    local is_service = office % 100 == 11 or office == 555 or office == 950 or office == 958 or office == 959
        or office == 976
    if not is_service then offices[#offices + 1] = office end
end
local size = #area_codes * #offices * 10000
-- The step has no factor in common with the size, so scattered numbers never repeat. It is near the size divided by the
-- golden ratio, which keeps successive numbers far apart.
local step = 48639277

local first_names = { "ANA", "DAVID", "GRACE", "JAMES", "JOSE", "LINDA", "MARIA", "MARY", "OMAR", "PRIYA", "WEI" }
local last_names = {
    "BROWN", "CHEN", "DAVIS", "GARCIA", "JOHNSON", "JONES", "KIM", "LOPEZ", "MILLER", "NGUYEN", "PATEL", "SMITH", "WILSON",
}
local line_types = { "mobile", "landline", "voip" }
local zip_codes = {
    "10025", "10128", "19104", "19143", "44102", "44113", "46307", "46410", "55811", "56601", "61820", "62704", "75204",
    "75217", "78201", "78245", "90012", "90057", "95206", "95350",
}
local cities = {
    "New York NY", "New York NY", "Philadelphia PA", "Philadelphia PA", "Cleveland OH", "Cleveland OH", "Crown Point IN",
    "Merrillville IN", "Duluth MN", "Bemidji MN", "Champaign IL", "Springfield IL", "Dallas TX", "Dallas TX", "San Antonio TX",
    "San Antonio TX", "Los Angeles CA", "Los Angeles CA", "Stockton CA", "Modesto CA",
}

-- The JSON members that a request sets, such as `"cnam":"ANA BROWN","type":"mobile","location_zip":"10025"`.
-- The second result has the words that e164 gives an index row, such as `ANA BROWN New York NY 10025`.
local function field_sets()
    local sets, words = {}, {}
    for i = 0, 999 do
        local name = first_names[i % #first_names + 1] .. " " .. last_names[i % #last_names + 1]
        local place = i % #zip_codes + 1
        sets[i + 1] = string.format('"cnam":"%s","type":"%s","location_zip":"%s"', name, line_types[i % #line_types + 1],
            zip_codes[place])
        words[i + 1] = table.concat({ name, cities[place], zip_codes[place] }, " ")
    end
    return sets, words
end

-- Chooses the workload (typical, scattered or consecutive), and this thread's share of its numbers.
function records.start(workload, first, thread, threads)
    records.is_scattered = workload ~= "consecutive"
    records.position, records.stride = first + thread, threads
    -- The bodies are built here, so that building them is no part of the measurement.
    records.fields, records.words = {}, {}
    if workload == "typical" then records.fields, records.words = field_sets() end
    records.bodies = { '{"ocn":"9104"}' }
    for i, fields in ipairs(records.fields) do records.bodies[i] = '{"ocn":"9104",' .. fields .. "}" end
end

-- Returns the number at a position, in E.164 format.
function records.number(position)
    local place = records.is_scattered and position * step % size or position
    local office = math.floor(place / 10000)
    return string.format("+1%d%d%04d", area_codes[math.floor(office / #offices) + 1], offices[office % #offices + 1],
        place % 10000)
end

-- Returns this thread's next unused number, and the index of its body in `records.bodies`.
function records.take()
    local position = records.position
    records.position = position + records.stride
    return records.number(position), position % #records.bodies + 1
end

-- Returns a random one of the `known` numbers that the first run created with one connection. Position 0 is left out,
-- because wrk builds its first request only to validate it.
function records.known(known)
    return records.number(math.random(1, known))
end

return records
