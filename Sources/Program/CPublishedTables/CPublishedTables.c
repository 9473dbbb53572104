#include "CPublishedTables.h"

// `#embed` is C23, which Clang also accepts in its default language version.
#pragma clang diagnostic ignored "-Wc23-extensions"

const unsigned char *const ctable_area_codes = (const unsigned char[]){
#embed "area-codes.csv"
, 0};

const unsigned char *const ctable_ocns = (const unsigned char[]){
#embed "ocns.csv"
, 0};

const unsigned char *const ctable_regions = (const unsigned char[]){
#embed "regions.tsv"
, 0};

const unsigned char *const ctable_plans = (const unsigned char[]){
#embed "plans/DE.yaml" suffix(, '\f',)
#embed "plans/FR.yaml" suffix(, '\f',)
#embed "plans/GB.yaml" suffix(, '\f',)
#embed "plans/GF.yaml" suffix(, '\f',)
#embed "plans/GP.yaml" suffix(, '\f',)
#embed "plans/MQ.yaml" suffix(, '\f',)
#embed "plans/MX.yaml" suffix(, '\f',)
#embed "plans/PM.yaml" suffix(, '\f',)
#embed "plans/RE.yaml" suffix(, '\f',)
0};
