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

// The result of a call. The enum mirrors `PhoneNumberUtil::ErrorType`, with two additional cases for this shim.
typedef enum {
    cphone_status_ok = 0,
    cphone_status_invalid_country_code = 1,
    cphone_status_not_a_number = 2,
    cphone_status_too_short_after_idd = 3,
    cphone_status_too_short = 4,
    cphone_status_too_long = 5,
    // The caller's buffer is too small.
    cphone_status_no_room = 6,
    // The library threw a C++ exception, for example because a memory allocation failed.
    cphone_status_failed = 7
} cphone_status;

typedef enum { cphone_format_international = 1, cphone_format_national = 2 } cphone_format;

// The maximum input length in bytes. Longer input fails with `cphone_status_too_long`, because libphonenumber runs
// regular expressions whose cost grows with the length.
enum { cphone_longest_text = 256 };

// A buffer size that fits any result, including the NUL. E.164 digits need 18 bytes, a formatted number 40, and a place
// name 100.
enum { cphone_result_capacity = 256 };

// How a number's length compares with the lengths that its country's numbering plan allows. The cases are in the order
// of `PhoneNumberUtil::ValidationResult`.
typedef enum {
    cphone_length_possible = 0,
    // The length is valid only for a number that is dialed locally, without an area code.
    cphone_length_local_only = 1,
    cphone_length_invalid_country_code = 2,
    cphone_length_too_short = 3,
    // The length is between the country's minimum and maximum, but is not one of its valid lengths.
    cphone_length_between = 4,
    cphone_length_too_long = 5
} cphone_length;

// The result of parsing, apart from the digits. `length` is meaningful only if `status` is ok.
typedef struct {
    cphone_status status;
    // Even if its length is valid, the number may not belong to any range that libphonenumber knows.
    cphone_length length;
} cphone_parsed;

// Returns the country code for a NUL-terminated ISO 3166 region code such as "US", or 0 if the region is unknown.
int cphone_country_code(const char *region);

// Parses a number in any common notation. `region` is the ISO 3166 code of the country to assume for a number without
// "+". `digits` receives the country code and national number, without "+".
cphone_parsed cphone_parse(
    const char *text, size_t text_count, const char *region, char *digits, size_t digits_capacity);

// `digits` must be E.164 without "+".
cphone_status cphone_format_number(
    const char *digits, size_t digits_count, cphone_format format, char *formatted, size_t formatted_capacity);

// Writes the English name of the place for the number's prefix ("New York, NY"), falling back to the country. The
// result is empty if the place is unknown or the number is invalid.
cphone_status cphone_place(const char *digits, size_t digits_count, char *place, size_t place_capacity);

#ifdef __cplusplus
}
#endif
