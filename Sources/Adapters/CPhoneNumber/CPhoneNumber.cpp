#include "CPhoneNumber.h"

#include <cstring>
#include <string>

#include <phonenumbers/geocoding/phonenumber_offline_geocoder.h>
#include <phonenumbers/logger.h>
#include <phonenumbers/phonenumber.pb.h>
#include <phonenumbers/phonenumberutil.h>
#include <unicode/locid.h>

using i18n::phonenumbers::NullLogger;
using i18n::phonenumbers::PhoneNumber;
using i18n::phonenumbers::PhoneNumberOfflineGeocoder;
using i18n::phonenumbers::PhoneNumberUtil;

static_assert(int(cphone_format_international) == int(PhoneNumberUtil::INTERNATIONAL), "order");
static_assert(int(cphone_format_national) == int(PhoneNumberUtil::NATIONAL), "order");

namespace {

// The two libphonenumber singletons. The singletons are never destroyed, because another thread may still use them
// while the process exits.
struct Library {
    PhoneNumberUtil *util;
    PhoneNumberOfflineGeocoder *geocoder;
    icu::Locale english;

    Library() : english(icu::Locale::getEnglish()) {
        util = PhoneNumberUtil::GetInstance();
        // Some builds of the library log to standard output, which is reserved for command results.
        util->SetLogger(new NullLogger());
        geocoder = new PhoneNumberOfflineGeocoder();
    }

    static const Library &shared() {
        static const Library *library = new Library();
        return *library;
    }
};

cphone_status copy(const std::string &text, char *buffer, size_t capacity) {
    if (text.size() >= capacity) {
        return cphone_status_no_room;
    }
    std::memcpy(buffer, text.c_str(), text.size() + 1);
    return cphone_status_ok;
}

// Parses a number given as E.164 digits without "+". The region "ZZ" means no default region, so the country code is
// required.
bool read(const char *digits, size_t count, PhoneNumber *number) {
    if (count > cphone_longest_text) {
        return false;
    }
    const std::string text = "+" + std::string(digits, count);
    return Library::shared().util->Parse(text, "ZZ", number) == PhoneNumberUtil::NO_PARSING_ERROR;
}

// Parses the number, calls `body` to describe it, and copies the result to the caller's buffer.
template <typename Body>
cphone_status describe(const char *digits, size_t count, char *buffer, size_t capacity, Body body) noexcept {
    if (capacity == 0) {
        return cphone_status_no_room;
    }
    buffer[0] = '\0';
    try {
        PhoneNumber number;
        if (!read(digits, count, &number)) {
            return cphone_status_not_a_number;
        }
        std::string result;
        body(Library::shared(), number, &result);
        return copy(result, buffer, capacity);
    } catch (...) {
        return cphone_status_failed;
    }
}

}  // namespace

cphone_status cphone_format_number(
    const char *digits, size_t digits_count, cphone_format format, char *formatted, size_t formatted_capacity) {
    return describe(
        digits, digits_count, formatted, formatted_capacity,
        [format](const Library &library, const PhoneNumber &number, std::string *result) {
            library.util->Format(number, PhoneNumberUtil::PhoneNumberFormat(format), result);
        });
}

cphone_status cphone_place(const char *digits, size_t digits_count, char *place, size_t place_capacity) {
    return describe(
        digits, digits_count, place, place_capacity,
        [](const Library &library, const PhoneNumber &number, std::string *result) {
            *result = library.geocoder->GetDescriptionForNumber(number, library.english);
        });
}
