country: RE
name: "R\u00e9union and Mayotte"
code: 262
trunkPrefix: "0"
timeZone: Indian/Reunion
otherTimeZones:
  Indian/Mayotte: [2689, 269, 639, 7008, "7093[5-7]", 9398, 9478, 9769]
numbers:
  - {prefix: ["26[239]", "268[89]"], digits: [9], kind: geographic}
  - {prefix: [639, 692, 693, 7092, "7093[5-7]"], digits: [9], kind: mobile}
  - {prefix: [7008, 7009], digits: [12], kind: mobile}
  - {prefix: ["939[89]", "947[89]", "976[239]"], digits: [9], kind: nongeographic}
fictional: [63998]
blocks: {sizes: [1000, 10000, 100000, 1000000], openPool: false}
aging: {residentialDays: 45, businessDays: 45}
holidays: [01-01, easter+1, 05-01, 05-08, easter+39, easter+50, 07-14, 08-15, 11-01, 11-11, 12-25, 12-20]
routing: ["0XXXXX", "0XXXX"]
sources:
  - "Prefixes, lengths, kinds, trunk prefix and time zone: libphonenumber 9.0 and a copy of Arcep's list MAJNUM of
    2026-04-20, which also gives the block sizes. The plan for France reads that list and covers the national service
    numbers (08)."
  - "Fictional numbers: Arcep's range 06 39 98, secondhand. It is repeated here because it lies within Mayotte's mobile
    prefix."
  - "Aging: the minimum in Arcep's decision 2022-1583, section 2.2.6, as quoted by the French Ministry of the Economy.
    The maximum is 120 days."
  - "Porting: the overseas deadlines are unconfirmed and omitted."
  - "Routing: the forms in a copy of Arcep's list MAJPORTA of 2026-04-20, which does not distinguish territories."
  - "Holidays: the Python package holidays 0.111, for R\u00e9union. Mayotte observes April 27 instead of December 20."
