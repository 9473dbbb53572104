country: PM
name: Saint Pierre and Miquelon
code: 508
trunkPrefix: "0"
timeZone: America/Miquelon
numbers:
  - {prefix: ["[2-9]"], digits: [6], kind: geographic}
  - {prefix: ["4[04]", 55], digits: [6], kind: mobile}
  - {prefix: ["7084[0-5]", "7085[0-6]"], digits: [9], kind: mobile}
blocks: {sizes: [1000, 10000], openPool: false}
aging: {residentialDays: 45, businessDays: 45}
holidays: [01-01, easter+1, 05-01, 05-08, easter+39, easter+50, 07-14, 08-15, 11-01, 11-11, 12-25]
routing: ["0XXXXX", "0XXXX"]
sources:
  - "Prefixes, lengths, kinds, trunk prefix and time zone: libphonenumber 9.0 and a copy of Arcep's list MAJNUM of
    2026-04-20, which also gives the block sizes. The plan for France reads that list and covers the national service
    numbers (08)."
  - "International form, from libphonenumber 9.0: Arcep's 0508 41 12 34 is +508 41 12 34, with six digits, while 0708 56
    12 34 is +508 708 56 12 34, with nine. Most six-digit ranges can be fixed or mobile."
  - "Aging: the minimum in Arcep's decision 2022-1583, section 2.2.6, as quoted by the French Ministry of the Economy.
    The maximum is 120 days."
  - "Porting: the overseas deadlines are unconfirmed and omitted."
  - "Routing: the forms in a copy of Arcep's list MAJPORTA of 2026-04-20, which does not distinguish territories."
  - "Holidays: the Python package holidays 0.111."
