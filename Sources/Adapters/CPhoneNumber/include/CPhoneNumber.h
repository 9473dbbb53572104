#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

// A C interface to the parts of Google's libphonenumber 8.12 (Debian: libphonenumber-dev) that Swift uses.
//
// Input text is a pointer and a byte count (UTF-8, no NUL terminator required). Output is written to the caller's
// buffer and is always NUL-terminated; a result that does not fit leaves an empty string. The caller never has to free
// memory, no C++ exception escapes, and nothing is written to standard output or error. All functions are thread-safe.
// The first call loads the metadata, which takes tens of milliseconds.

// The result of a call.
typedef enum {
    cphone_status_ok = 0,
    cphone_status_not_a_number,
    // The caller's buffer is too small.
    cphone_status_no_room,
    // The library threw a C++ exception, for example because a memory allocation failed.
    cphone_status_failed
} cphone_status;

typedef enum { cphone_format_international = 1, cphone_format_national = 2 } cphone_format;

// The maximum input length in bytes. Longer input is refused, because libphonenumber runs
// regular expressions whose cost grows with the length.
enum { cphone_longest_text = 256 };

// A buffer size that fits any result, including the NUL. E.164 digits need 18 bytes, a formatted number 40, and a place
// name 100.
enum { cphone_result_capacity = 256 };

// `digits` must be E.164 without "+".
cphone_status cphone_format_number(
    const char *digits, size_t digits_count, cphone_format format, char *formatted, size_t formatted_capacity);

// Writes the English name of the place for the number's prefix ("New York, NY"), falling back to the country. The
// result is empty if the place is unknown or the number is invalid.
cphone_status cphone_place(const char *digits, size_t digits_count, char *place, size_t place_capacity);

#ifdef __cplusplus
}
#endif
