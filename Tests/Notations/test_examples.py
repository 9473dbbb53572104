"""Reads libphonenumber's example numbers of every region on a real node. scripts/test-api runs this.

    test_examples.py PROGRAM DEMO_DIRECTORY
"""

import collections
import http.client
import json
import pathlib
import subprocess
import sys
import urllib.parse

import phonenumbers
from phonenumbers import PhoneNumberFormat

program, demo = sys.argv[1:]
address = json.loads(pathlib.Path(demo, "demo.json").read_text())["nodes"][0]["api"]
node = http.client.HTTPConnection(urllib.parse.urlsplit(address).netloc)
regions = sorted(phonenumbers.SUPPORTED_REGIONS)


def read(text, country):
    node.request("GET", f"/v1/numbers/{urllib.parse.quote(text, safe='')}/route", headers={"E164-Country": country})
    return json.load(node.getresponse()).get("number")


def forms(number, region, index):
    yield "national", phonenumbers.format_number(number, PhoneNumberFormat.NATIONAL), region
    yield "international", phonenumbers.format_number(number, PhoneNumberFormat.INTERNATIONAL), region
    for caller in ["US", "AU", regions[index % len(regions)]]:
        yield "from abroad", phonenumbers.format_out_of_country_calling_number(number, caller), caller


for code in sorted({phonenumbers.country_code_for_region(region) for region in regions} - {1}):
    region = phonenumbers.region_code_for_country_code(code)
    subprocess.run([program, "country", "add", region, "--quiet", "--demo", demo], check=True, stdout=subprocess.DEVNULL)

examples = [
    (phonenumbers.example_number_for_type(region, kind), region)
    for region in regions
    for kind in sorted(phonenumbers.supported_types_for_region(region))
]
tried, right, misread = collections.Counter(), collections.Counter(), []
for index, (number, region) in enumerate(examples):
    for form, text, country in forms(number, region, index):
        found = read(text, country)
        tried[form] += 1
        if found == phonenumbers.format_number(number, PhoneNumberFormat.E164):
            right[form] += 1
        elif found:
            misread.append(f"{text} in {country} as {found}")
        else:
            print(f"refused: {text} in {country}")
for form, count in tried.items():
    print(f"{form}: {right[form]} of {count} read")
assert not misread, misread
# Under +1, a short number after 011 is refused, because it could as well be one in Turin or Delhi.
assert all(right[form] >= (0.98 if form == "from abroad" else 0.99) * count for form, count in tried.items())
