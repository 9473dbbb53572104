country: GB
name: United Kingdom
code: 44
trunkPrefix: "0"
timeZone: Europe/London
numbers:
  - {prefix: [1], digits: [9, 10], kind: geographic}
  - {prefix: [11, "1[2-9]1", 2], digits: [10], kind: geographic}
  - {prefix: ["3[0347]", 55, 56], digits: [10], kind: nongeographic}
  - {prefix: ["7[1-5]", 7624, "7[7-9]"], digits: [10], kind: mobile}
  - {prefix: [70, 76, 897, 899], digits: [10], kind: other}
  - {prefix: [800], digits: [9, 10], kind: tollFree}
  - {prefix: [8001111], digits: [7], kind: tollFree}
  - {prefix: [808], digits: [10], kind: tollFree}
  - {prefix: ["84[2-5]", "87[0-3]", "9[018]"], digits: [10], kind: premium}
  - {prefix: [845464], digits: [7], kind: premium}
fictional: [1134960, 1144960, 1154960, 1164960, 1174960, 1184960, 1214960, 1314960, 1414960, 1514960, 1614960,
  1632960, 1914980, 2079460, 2896496, 2920180, 3069990, 7700900, 8081570, 9098790]
blocks: {sizes: [1, 10, 100, 1000, 10000, 100000, 1000000], openPool: false}
aging: {residentialDays: 31, businessDays: 31}
porting: {simpleDays: 1, cutoffHour: 0, afterReleaseDays: 31}
holidays: [01-01 next, easter-2, easter+1, 05 first mon, 05 last mon, 08 last mon, 12-25 next, 12-26 next]
words: {pin: PAC, postalCode: postcode}
kinds:
  mobile: {porting: {pinDays: 30}, routing: [76XX]}
  geographic: &fixed {porting: {responseDays: 2, simpleDays: 5, otherDays: 10}, routing: [5XXXXX], words: {pin: PIN}}
  nongeographic: *fixed
  tollFree: *fixed
  premium: *fixed
  other: {routing: [76XX, 5XXXXX]}
blockLists:
  - prefix: "NMS Number Block: Number Block"
    digits: Geographic Number Length
    holder: CP Name
    status: Block Status
    held: [Allocated]
    closed: ["Allocated(Closed Range)"]
    free: [Free]
    withheld: [Protected, Reserved, Designated, Quarantined]
  - prefix: "NMS Number Block: Number Block"
    digits: Non Geo Number Length
    holder: CP Name
    status: Block Status
    held: [Allocated]
    closed: ["Allocated(Closed Range)"]
    free: [Free]
    withheld: [Protected, Reserved, Designated, Quarantined]
sources:
  - "Prefixes, lengths, block sizes and list layouts: copies of Ofcom's lists S3, S5, S7, S8 and S9 of 2025-09-13, and
    89 rows of S1. Treating Protected, Designated and Quarantined blocks as withheld is our interpretation."
  - "Kinds, geographic lengths, trunk prefix and time zone: libphonenumber 9.0, which counts the service numbers 84 and
    87 as premium. Only some blocks under 1 have nine digits. The purpose of 897 and 899 is unconfirmed."
  - "Fictional numbers: Ofcom's 20 ranges for drama, secondhand from several open source projects that agree."
  - "Aging: the period in which a disconnected number can still be ported under Ofcom's General Condition C7.6,
    secondhand from Simwood and VoiceHost."
  - "Porting: the deadline and the PAC's lifetime for mobile numbers, secondhand from carriers' guides. For fixed lines,
    one carrier's guide gives 5 to 25 days, and the periods here are our choice."
  - "Routing: Ofcom's 2006 statement on codes for mobile number portability designates 7603 to 7622 and 7682 to 7692.
    Other mobile codes are omitted, and the form 5XXXXX for fixed lines is unconfirmed."
  - "Holidays: the Python package holidays 0.111, for England and Wales. Scotland and Northern Ireland differ."
