country: DE
name: Germany
code: 49
trunkPrefix: "0"
timeZone: Europe/Berlin
numbers:
  - {prefix: ["[2-9]"], digits: [6, 7, 8, 9, 10, 11], kind: geographic}
  - {prefix: [30, 40, 69, 89], digits: [6, 7, 8, 9, 10], kind: geographic}
  - {prefix: [15], digits: [11], kind: mobile}
  - {prefix: ["16[023]", 17], digits: [10, 11], kind: mobile}
  - {prefix: [32], digits: [11], kind: nongeographic}
  - {prefix: ["137[1-6]", 180], digits: [10], kind: other}
  - {prefix: [700], digits: [11], kind: other}
  - {prefix: [800], digits: [10], kind: tollFree}
  - {prefix: ["137[7-9]", 900], digits: [10], kind: premium}
  - {prefix: [9009], digits: [11], kind: premium}
withheld:
  - prefix: ["[2456]", "3[01]", "3[3-9]", "[7-9]0[1-9]", "[7-9][1-9]"]
    unless: areaOpen
    reason: "the area code is not in service in this registry"
fictional: [3023125, 4066969, 6990009, 8999998, 2214710, 17139200, 176040690, 15228817386, 15228895456, 15254599371,
  1729925904, 1729968532, 1729973185, 1729973186, 1729980752, 1749091317, 1749464308]
blocks: {openPool: false}
aging: {residentialDays: 31, businessDays: 31}
porting: {simpleDays: 1, cutoffHour: 0, afterReleaseDays: 31}
holidays: [01-01, easter-2, easter+1, 05-01, easter+39, easter+50, 10-03, 12-25, 12-26]
routing: [DXXX]
areaCodeLists:
  - {areaCode: Ortsnetzkennzahl, place: Ortsnetzname, status: KennzeichenAktiv, open: [1], closed: [0]}
sources:
  - "Geographic lengths: the Bundesnetzagentur's page on Ortsnetzrufnummern. New numbers have 11 digits, or 10 in the
    four two-digit area codes. Older numbers are shorter; the minimum of six digits is our choice. Longer numbers with
    extensions are omitted."
  - "Other prefixes, kinds, trunk prefix and time zone: libphonenumber 9.0. It accepts several lengths under 32, 180 and
    800, of which we chose one each. Pagers, voicemail access and virtual private networks are omitted."
  - "List layout: a copy of the Bundesnetzagentur's Vorwahlverzeichnis of 2020-02-20. No list of blocks was available,
    so block sizes are not restricted."
  - "Fictional numbers: the Bundesnetzagentur's Mitteilung 148/2021, secondhand from teltarif (geographic) and open
    source projects (mobile)."
  - "Aging: the month after a contract ends in which the number can still be ported, secondhand from carriers' terms and
    a consumer guide."
  - "Porting: Directive (EU) 2018/1972, article 106, secondhand from BEREC. Lead times between carriers are
    unconfirmed."
  - "Routing: the Bundesnetzagentur's page on Portierungskennungen."
  - "Holidays: the Python package holidays 0.111. State holidays are omitted."
