// A closed-loop load generator for unary gRPC calls on loopback. It does for etcd what wrk does for e164, and is as cheap,
// which matters because it shares the CPUs with the servers. The script builds on wrk/grpc.lua.
//
//     grpc_load SCRIPT PORT CONNECTIONS CALLS_IN_FLIGHT SECONDS [ARGUMENT ...]
#include <err.h>
#include <lauxlib.h>
#include <lualib.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <nghttp2/nghttp2.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { FIXED_ARGUMENTS = 6, EVENTS = 256, WINDOW = 1 << 30 };

typedef struct {
    char *bytes;
    size_t length, capacity;
} Buffer;

typedef struct {
    int descriptor;
    nghttp2_session *session;
} Connection;

typedef struct {
    Buffer request, response, error;
    size_t sent;
    // The grpc-status, or -1 if the stream ended without one.
    int status;
    double began;
} Call;

static lua_State *lua;

static double microseconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1e6 + now.tv_nsec / 1e3;
}

static void append(Buffer *buffer, const void *bytes, size_t length) {
    if (length == 0) return;
    if (buffer->length + length > buffer->capacity) {
        buffer->capacity = 2 * (buffer->length + length);
        if (!(buffer->bytes = realloc(buffer->bytes, buffer->capacity))) err(1, "realloc");
    }
    memcpy(buffer->bytes + buffer->length, bytes, length);
    buffer->length += length;
}

static ssize_t checked(ssize_t result) {
    if (result < 0) errx(1, "HTTP/2: %s", nghttp2_strerror(result));
    return result;
}

// Calls the function that lies on the stack below its arguments.
static void call_script(int arguments, int results) {
    if (lua_pcall(lua, arguments, results, 0)) errx(1, "%s", lua_tostring(lua, -1));
}

static ssize_t read_request(nghttp2_session *session, int32_t stream, uint8_t *target, size_t room, uint32_t *flags,
                            nghttp2_data_source *source, void *context) {
    Call *call = source->ptr;
    size_t left = call->request.length - call->sent, length = left < room ? left : room;
    memcpy(target, call->request.bytes + call->sent, length);
    call->sent += length;
    if (length == left) *flags |= NGHTTP2_DATA_FLAG_EOF;
    return length;
}

static nghttp2_nv header(const char *name, const char *value) {
    return (nghttp2_nv){(uint8_t *)name, (uint8_t *)value, strlen(name), strlen(value), NGHTTP2_NV_FLAG_NONE};
}

static void begin_call(nghttp2_session *session, Call *call) {
    lua_getglobal(lua, "request");
    call_script(0, 2);
    size_t length;
    const char *path = luaL_checkstring(lua, -2), *message = luaL_checklstring(lua, -1, &length);
    call->request.length = call->response.length = call->error.length = call->sent = 0;
    call->status = -1;
    // gRPC puts a compression flag and the length before each message.
    append(&call->request, "", 1);
    append(&call->request, &(uint32_t){htonl(length)}, 4);
    append(&call->request, message, length);
    nghttp2_nv headers[] = {
        header(":method", "POST"), header(":scheme", "http"), header(":path", path), header(":authority", "127.0.0.1"),
        header("content-type", "application/grpc"), header("te", "trailers")};
    nghttp2_data_provider body = {.source.ptr = call, .read_callback = read_request};
    checked(nghttp2_submit_request(session, NULL, headers, sizeof headers / sizeof *headers, &body, call));
    lua_pop(lua, 2);
    call->began = microseconds();
}

static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name, size_t name_length,
                     const uint8_t *value, size_t value_length, uint8_t flags, void *context) {
    Call *call = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
    if (!strcmp((const char *)name, "grpc-status")) call->status = atoi((const char *)value);
    if (!strcmp((const char *)name, "grpc-message")) append(&call->error, value, value_length);
    return 0;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t stream, const uint8_t *bytes, size_t length,
                   void *context) {
    Call *call = nghttp2_session_get_stream_user_data(session, stream);
    append(&call->response, bytes, length);
    return 0;
}

static int on_close(nghttp2_session *session, int32_t stream, uint32_t error, void *context) {
    Call *call = nghttp2_session_get_stream_user_data(session, stream);
    bool has_message = call->status == 0 && call->response.length >= 5;
    lua_getglobal(lua, "on_response");
    lua_pushinteger(lua, call->status);
    if (has_message) lua_pushlstring(lua, call->response.bytes + 5, call->response.length - 5);
    else lua_pushlstring(lua, call->error.bytes, call->error.length);
    lua_pushnumber(lua, microseconds() - call->began);
    call_script(3, 0);
    begin_call(session, call);
    return 0;
}

static Connection open_connection(int port) {
    Connection connection = {.descriptor = socket(AF_INET, SOCK_STREAM, 0)};
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    if (connect(connection.descriptor, (struct sockaddr *)&address, sizeof address)) err(1, "connect");
    setsockopt(connection.descriptor, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    nghttp2_session_callbacks *callbacks;
    checked(nghttp2_session_callbacks_new(&callbacks));
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
    checked(nghttp2_session_client_new(&connection.session, callbacks, NULL));
    nghttp2_session_callbacks_del(callbacks);
    // With windows this large, the server never waits for flow control.
    nghttp2_settings_entry settings[] = {{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, WINDOW}, {NGHTTP2_SETTINGS_ENABLE_PUSH, 0}};
    checked(nghttp2_submit_settings(connection.session, NGHTTP2_FLAG_NONE, settings, 2));
    checked(nghttp2_session_set_local_window_size(connection.session, NGHTTP2_FLAG_NONE, 0, WINDOW));
    return connection;
}

// Sends all waiting frames with one system call, so that the server can also read them with one.
static void flush(Connection *connection) {
    static Buffer output;
    output.length = 0;
    const uint8_t *frame;
    for (ssize_t length; (length = checked(nghttp2_session_mem_send(connection->session, &frame)));) {
        append(&output, frame, length);
    }
    for (size_t sent = 0; sent < output.length;) {
        ssize_t length = send(connection->descriptor, output.bytes + sent, output.length - sent, MSG_NOSIGNAL);
        if (length < 0) err(1, "send");
        sent += length;
    }
}

static void receive(Connection *connection) {
    static uint8_t input[1 << 16];
    ssize_t length = read(connection->descriptor, input, sizeof input);
    if (length <= 0) errx(1, "the server closed a connection");
    checked(nghttp2_session_mem_recv(connection->session, input, length));
    // After a GOAWAY, every new call would fail at once and begin another.
    if (!nghttp2_session_check_request_allowed(connection->session)) errx(1, "the server takes no more calls");
}

static void load_script(const char *path, int count, char **arguments) {
    lua = luaL_newstate();
    luaL_openlibs(lua);
    if (luaL_dofile(lua, path)) errx(1, "%s", lua_tostring(lua, -1));
    lua_getglobal(lua, "on_start");
    for (int i = 0; i < count; i++) lua_pushstring(lua, arguments[i]);
    call_script(count, 0);
}

int main(int count, char **arguments) {
    if (count < FIXED_ARGUMENTS) errx(2, "usage: SCRIPT PORT CONNECTIONS CALLS_IN_FLIGHT SECONDS [ARGUMENT ...]");
    int port = atoi(arguments[2]), connection_count = atoi(arguments[3]), call_count = atoi(arguments[4]);
    if (connection_count < 1 || call_count < connection_count) errx(2, "every connection needs a call");
    load_script(arguments[1], count - FIXED_ARGUMENTS, arguments + FIXED_ARGUMENTS);

    Connection *connections = calloc(connection_count, sizeof *connections);
    Call *calls = calloc(call_count, sizeof *calls);
    int poller = epoll_create1(0);
    double began = microseconds(), end = began + 1e6 * atof(arguments[5]);
    for (int i = 0; i < connection_count; i++) {
        connections[i] = open_connection(port);
        struct epoll_event event = {.events = EPOLLIN, .data.ptr = &connections[i]};
        if (epoll_ctl(poller, EPOLL_CTL_ADD, connections[i].descriptor, &event)) err(1, "epoll_ctl");
        for (int call = i; call < call_count; call += connection_count) begin_call(connections[i].session, &calls[call]);
        flush(&connections[i]);
    }
    // Like wrk, this doesn't count the calls that are in flight at the end.
    for (double left; (left = end - microseconds()) > 0;) {
        struct epoll_event events[EVENTS];
        int ready = epoll_wait(poller, events, EVENTS, left / 1000 + 1);
        for (int i = 0; i < ready; i++) {
            receive(events[i].data.ptr);
            flush(events[i].data.ptr);
        }
    }
    lua_getglobal(lua, "on_end");
    lua_pushnumber(lua, microseconds() - began);
    lua_pushinteger(lua, call_count);
    call_script(2, 0);
}
