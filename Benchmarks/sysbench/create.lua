-- sysbench script: the SQL equivalent of wrk/etcd.lua. Repeatedly inserts rows with unused numbers as their keys.
local records = require("records")

sysbench.cmdline.options = {
    rows = { "How many rows one statement creates", 1 },
    records = { "Which records to create: typical, scattered or consecutive", "typical" },
    table = { "Which table to fill: plain, or indexed by carrier and by words", "plain" },
    position = { "Where this run begins in the sequence of numbers", 0 },
}

function thread_init()
    driver = sysbench.sql.driver()
    connection = driver:connect()
    records.start(sysbench.opt.records, sysbench.opt.position, sysbench.tid, sysbench.opt.threads)
end

function thread_done()
    connection:disconnect()
    io.write(string.format("next position: %d\n", records.position))
end

function prepare()
    local connection = sysbench.sql.driver():connect()
    local indexed = ", ocn CHAR(4) NOT NULL, words VARCHAR(100) NOT NULL, KEY (ocn), FULLTEXT (words)"
    connection:query("CREATE TABLE numbers (number BIGINT PRIMARY KEY, record VARBINARY(300) NOT NULL"
        .. (sysbench.opt.table == "indexed" and indexed or "") .. ") ENGINE=InnoDB")
end

function event()
    local rows = {}
    local format = sysbench.opt.table == "indexed" and "(%s,'%s','9104','%s')" or "(%s,'%s')"
    for i = 1, sysbench.opt.rows do
        local number, body = records.take()
        rows[i] = string.format(format, number:sub(2), records.bodies[body], records.words[body] or "")
    end
    connection:query("INSERT INTO numbers VALUES " .. table.concat(rows, ","))
end
