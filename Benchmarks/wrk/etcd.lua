-- grpc_load script: the same workload for etcd. Arguments: those of writes.lua.
-- Creates a key if it is absent. The key is the number, and the value is the JSON body that e164 receives.
require("writes")
local grpc = require("grpc")

-- Field numbers from etcd's rpc.proto.
local Compare = { target = 2, key = 3, create_revision = 5 }
local PutRequest = { key = 1, value = 2 }
local RangeRequest = { key = 1 }
local RangeResponse = { count = 4 }
local RequestOp = { request_put = 2 }
local TxnRequest = { compare = 1, success = 2 }
local TxnResponse = { succeeded = 2 }
local CREATE = 1

-- Compare's default test is equality, and an absent key has the revision 0.
local is_absent = grpc.integer(Compare.target, CREATE) .. grpc.integer(Compare.create_revision, 0)

function init(args)
    start(args)
end

function request()
    -- A read is linearizable unless it asks for less.
    if is_read() then return "/etcdserverpb.KV/Range", grpc.bytes(RangeRequest.key, records.known(known)) end
    local fields = {}
    for i = 1, batch do
        local number, body = take()
        local put = grpc.bytes(PutRequest.key, number) .. grpc.bytes(PutRequest.value, records.bodies[body])
        fields[i] = grpc.bytes(TxnRequest.compare, is_absent .. grpc.bytes(Compare.key, number))
            .. grpc.bytes(TxnRequest.success, grpc.bytes(RequestOp.request_put, put))
    end
    return "/etcdserverpb.KV/Txn", table.concat(fields)
end

function response(status, _, message)
    if status ~= 0 then
        count_refusal(status, message)
    elseif grpc.read_integer(message, TxnResponse.succeeded) == 1 then
        accepted = accepted + batch
    elseif grpc.read_integer(message, RangeResponse.count) == 1 then
        read = read + 1
    else
        count_refusal(status, "a new key existed, or a known key didn't")
    end
end
