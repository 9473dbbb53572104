#pragma once

// The text of the CSV files in this module, each terminated by NUL. `PublishedTables` describes their columns.
extern const unsigned char *const ctable_area_codes;
extern const unsigned char *const ctable_ocns;

// The text of regions.tsv, which scripts/generate-regions writes.
extern const unsigned char *const ctable_regions;

// The files in the folder `plans`, each followed by a form feed.
extern const unsigned char *const ctable_plans;
