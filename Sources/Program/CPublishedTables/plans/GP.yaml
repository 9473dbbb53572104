country: GP
name: "Guadeloupe, Saint Martin and Saint Barth\u00e9lemy"
code: 590
trunkPrefix: "0"
timeZone: America/Guadeloupe
numbers:
  - {prefix: [590, 5987], digits: [9], kind: geographic}
  - {prefix: [690, 691, 7090], digits: [9], kind: mobile}
  - {prefix: [7005], digits: [12], kind: mobile}
  - {prefix: [9395, 9475, "976[018]"], digits: [9], kind: nongeographic}
  - {prefix: [9015], digits: [12], kind: other}
blocks: {sizes: [1000, 10000, 100000, 1000000], openPool: false}
aging: {residentialDays: 45, businessDays: 45}
holidays: [01-01, easter+1, 05-01, 05-08, easter+39, easter+50, 07-14, 08-15, 11-01, 11-11, 12-25, easter-24, easter-2,
  05-27, 07-21]
routing: ["0XXXXX", "0XXXX"]
sources:
  - "Prefixes, lengths, kinds, trunk prefix and time zone: libphonenumber 9.0 and a copy of Arcep's list MAJNUM of
    2026-04-20, which also gives the block sizes. The plan for France reads that list and covers the national service
    numbers (08)."
  - "Aging: the minimum in Arcep's decision 2022-1583, section 2.2.6, as quoted by the French Ministry of the Economy.
    The maximum is 120 days."
  - "Porting: the overseas deadlines are unconfirmed and omitted."
  - "Routing: the forms in a copy of Arcep's list MAJPORTA of 2026-04-20, which does not distinguish territories."
  - "Holidays: the Python package holidays 0.111, for Guadeloupe. Saint Martin and Saint Barth\u00e9lemy differ."
