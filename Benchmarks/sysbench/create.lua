-- sysbench script: the SQL equivalent of wrk/etcd.lua. Repeatedly inserts 300-byte rows with unused keys.
sysbench.cmdline.options = {
    rows = { "How many rows one statement creates", 1 },
    run = { "A number of its own for each run, so that keys are new", 1 },
}

function thread_init()
    driver = sysbench.sql.driver()
    connection = driver:connect()
    record = string.rep("0123456789", 30)
    next_key = (sysbench.opt.run * 1000 + sysbench.tid) * 1000000000
end

function thread_done()
    connection:disconnect()
end

function prepare()
    local connection = sysbench.sql.driver():connect()
    connection:query("CREATE TABLE numbers (number BIGINT PRIMARY KEY, record VARBINARY(300) NOT NULL) ENGINE=InnoDB")
end

function event()
    local rows = {}
    for i = 1, sysbench.opt.rows do
        next_key = next_key + 1
        rows[i] = string.format("(%d,'%s')", next_key, record)
    end
    connection:query("INSERT INTO numbers VALUES " .. table.concat(rows, ","))
end
