country: MX
name: Mexico
code: 52
timeZone: America/Mexico_City
otherTimeZones:
  America/Cancun: [983, 984, 987, 998]
  America/Chihuahua: [614, 621, 625, 627, 628, 629, 635, 636, 639, 648, 649, 652, 659]
  America/Ciudad_Juarez: [656]
  America/Hermosillo: [622, 623, 631, 632, 633, 634, 637, 638, 641, 642, 643, 644, 645, 647, 651, 653, 662]
  America/Matamoros: [867, 868, 877, 878, 891, 894, 897, 899]
  America/Mazatlan: [311, 319, 323, 324, 325, 327, 389, 612, 613, 615, 624, 667, 668, 669, 672, 673, 687, 694, 695,
    696, 697, 698]
  America/Ojinaga: [626]
  America/Tijuana: [616, 646, 658, 661, 663, 664, 665, 686]
numbers:
  - {prefix: ["[2-9]"], digits: [10], kind: geographic}
  - {prefix: [200, 300, 500], digits: [10], kind: nongeographic}
  - {prefix: [800, 888], digits: [10], kind: tollFree}
  - {prefix: [900], digits: [10], kind: premium}
blocks: {openPool: false}
porting: {pinDays: 5, simpleDays: 1, cutoffHour: 0}
holidays: [2030-10-01,
  01-01, 02 first mon, 03 third mon, 05-01, 09-16, 11 third mon, 12-25]
routing: [XXX]
words: {pin: NIP}
blockLists:
  - prefix: [NIR, SERIE]
    pad: left
    first: NUMERACION_INICIAL
    last: NUMERACION_FINAL
    holder: RAZON_SOCIAL
  - first: NUMERACION_INICIAL
    last: NUMERACION_FINAL
    holder: RAZON_SOCIAL
sources:
  - "Length, service prefixes and routing (the three-digit IDD): ITU Operational Bulletin 1151. Kinds: libphonenumber
    9.0. Fixed and mobile numbers share area codes, so both count as geographic."
  - "List layout: a copy of the IFT's Plan Nacional de Numeraci\u00f3n of 2019-05-13, whose blocks are ranges of any
    size. The layout without NIR and SERIE, in use since about July 2025, is secondhand from three public readers."
  - "Time zones: derived from each area code's main state and municipalities in that list and the regions of the IANA
    time zone database. An area code that spans zones gets only one. Area codes opened since 2019 use Mexico City's
    zone."
  - "Porting: the IFT's limit of 24 hours, secondhand from the press and OXIO, approximated as the end of the next
    business day."
  - "No aging period or fictional range was confirmed."
  - "Holidays: the Python package holidays 0.111. Inauguration day, October 1 of every sixth year, is listed only for
    2030."
  - "The NIP's five days are secondhand."
