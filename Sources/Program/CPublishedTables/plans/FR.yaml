country: FR
name: France
code: 33
trunkPrefix: "0"
timeZone: Europe/Paris
numbers:
  - {prefix: ["[1-5]"], digits: [9], kind: geographic}
  - {prefix: [6, "7[3-9]"], digits: [9], kind: mobile}
  - {prefix: [7000], digits: [13], kind: mobile}
  - {prefix: [8], digits: [9], kind: other}
  - {prefix: ["80[0-5]"], digits: [9], kind: tollFree}
  - {prefix: ["8[129]"], digits: [9], kind: premium}
  - {prefix: ["80[6-9]", 9], digits: [9], kind: nongeographic}
withheld:
  - prefix: ["26[239]", "268[89]", 508, "59[046]", "598[7-9]", "639[0-8]", "6399[0-7]", 63999, "69[0-4]", "69[67]",
      "901[5-7]", "939[5-9]", "947[5-9]", 976]
    reason: "the range belongs to an overseas territory, which has its own country code"
fictional: [19900, 26191, 35301, 46571, 53649, 63998]
blocks: {sizes: [1000, 10000, 100000, 1000000, 10000000], openPool: false}
aging: {residentialDays: 45, businessDays: 45}
porting: {simpleDays: 3, otherDays: 7, cutoffHour: 0, afterReleaseDays: 40}
weekend: [sun]
holidays: [01-01, easter+1, 05-01, 05-08, easter+39, easter+50, 07-14, 08-15, 11-01, 11-11, 12-25]
routing: ["0XXXXX", "0XXXX"]
words: {pin: RIO}
blockLists:
  - first: Tranche_Debut
    last: Tranche_Fin
    holder: "Mn\u00e9mo"
    territory: Territoire
    codes:
      "M\u00e9tropole": 33
      National: 33
      "La R\u00e9union": 262
      "La R\u00e9union - Oc\u00e9an indien": 262
      Mayotte: 262
      Saint Pierre et Miquelon: 508
      "Guadeloupe, St Martin et St Barth\u00e9lemy": 590
      Guyane: 594
      Martinique: 596
sources:
  - "Prefixes, lengths, block sizes, overseas ranges and list layout: a copy of Arcep's list MAJNUM of 2026-04-20. Long
    numbers are covered only in ranges where that list has blocks."
  - "Kinds, trunk prefix and time zone: libphonenumber 9.0 and a copy of Arcep's list GELNUM. According to Arcep,
    numbers that start with 1 to 5 have not been tied to a region since 2023."
  - "Fictional numbers: Arcep's six ranges, secondhand."
  - "Aging: the minimum in Arcep's decision 2022-1583, section 2.2.6, as quoted by the French Ministry of the Economy.
    The maximum is 120 days."
  - "Porting: Arcep's notice of 2023-03-21 on its decision of 2022-12-06. The seven days apply to business fixed lines
    until July 2027. French working days (jours ouvrables) include Saturdays. The 40 days after a release are secondhand."
  - "Routing: the forms in a copy of Arcep's list MAJPORTA of 2026-04-20."
  - "Holidays: the Python package holidays 0.111. Regional holidays are omitted."
