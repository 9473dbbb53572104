#include "CConsoleFiles.h"

// `#embed` is C23, which Clang also accepts in its default language version.
#pragma clang diagnostic ignored "-Wc23-extensions"

// Add three lines here for each new file. `DataFileTests` checks that the list is complete. Clang reports each `#embed`
// to the build system, so an edited file is embedded again. The assembler's shorter `.incbin` is not reported.
static const cconsole_file files[] = {
    {"assets/charts.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/charts.js"
    , 0}},
    {"assets/cluster.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/cluster.js"
    , 0}},
    {"assets/console.css", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/console.css"
    , 0}},
    {"assets/console.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/console.js"
    , 0}},
    {"assets/demo.css", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/demo.css"
    , 0}},
    {"assets/demo.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/demo.js"
    , 0}},
    {"assets/experiment.css", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/experiment.css"
    , 0}},
    {"assets/experiment.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/experiment.js"
    , 0}},
    {"assets/favicon.svg", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/favicon.svg"
    , 0}},
    {"assets/find.css", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/find.css"
    , 0}},
    {"assets/find.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/find.js"
    , 0}},
    {"assets/import.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/import.js"
    , 0}},
    {"assets/map.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/map.js"
    , 0}},
    {"assets/node-watch.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/node-watch.js"
    , 0}},
    {"assets/outline.json", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/outline.json"
    , 0}},
    {"assets/passkeys.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/passkeys.js"
    , 0}},
    {"assets/pickers.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/pickers.js"
    , 0}},
    {"assets/port-in.js", (const unsigned char[]){
#embed "../RegistryWeb/Files/assets/port-in.js"
    , 0}},
    {"fields.txt", (const unsigned char[]){
#embed "../RegistryWeb/Files/fields.txt"
    , 0}},
    {"templates/activity.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/activity.mustache"
    , 0}},
    {"templates/address-offer.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/address-offer.mustache"
    , 0}},
    {"templates/alert.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/alert.mustache"
    , 0}},
    {"templates/allocation.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/allocation.mustache"
    , 0}},
    {"templates/area-code.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/area-code.mustache"
    , 0}},
    {"templates/area-codes.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/area-codes.mustache"
    , 0}},
    {"templates/area-input.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/area-input.mustache"
    , 0}},
    {"templates/block-request.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/block-request.mustache"
    , 0}},
    {"templates/block-requests.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/block-requests.mustache"
    , 0}},
    {"templates/block.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/block.mustache"
    , 0}},
    {"templates/blocks.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/blocks.mustache"
    , 0}},
    {"templates/bulk-results.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/bulk-results.mustache"
    , 0}},
    {"templates/carrier-contacts.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/carrier-contacts.mustache"
    , 0}},
    {"templates/carrier.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/carrier.mustache"
    , 0}},
    {"templates/changes.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/changes.mustache"
    , 0}},
    {"templates/cluster.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/cluster.mustache"
    , 0}},
    {"templates/code.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/code.mustache"
    , 0}},
    {"templates/companies.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/companies.mustache"
    , 0}},
    {"templates/confirm.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/confirm.mustache"
    , 0}},
    {"templates/contact.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/contact.mustache"
    , 0}},
    {"templates/copy.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/copy.mustache"
    , 0}},
    {"templates/countries.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/countries.mustache"
    , 0}},
    {"templates/country.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/country.mustache"
    , 0}},
    {"templates/customer-fields.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/customer-fields.mustache"
    , 0}},
    {"templates/customer-pin.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/customer-pin.mustache"
    , 0}},
    {"templates/customer.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/customer.mustache"
    , 0}},
    {"templates/customers.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/customers.mustache"
    , 0}},
    {"templates/dashboard.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/dashboard.mustache"
    , 0}},
    {"templates/deadline.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/deadline.mustache"
    , 0}},
    {"templates/demo-bar.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/demo-bar.mustache"
    , 0}},
    {"templates/demo-checklist.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/demo-checklist.mustache"
    , 0}},
    {"templates/demo-logins.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/demo-logins.mustache"
    , 0}},
    {"templates/demo-number.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/demo-number.mustache"
    , 0}},
    {"templates/demo-persona.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/demo-persona.mustache"
    , 0}},
    {"templates/demo-route.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/demo-route.mustache"
    , 0}},
    {"templates/departure.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/departure.mustache"
    , 0}},
    {"templates/disconnected.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/disconnected.mustache"
    , 0}},
    {"templates/download.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/download.mustache"
    , 0}},
    {"templates/edit-state.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/edit-state.mustache"
    , 0}},
    {"templates/erase.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/erase.mustache"
    , 0}},
    {"templates/error.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/error.mustache"
    , 0}},
    {"templates/experiment.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/experiment.mustache"
    , 0}},
    {"templates/fields.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/fields.mustache"
    , 0}},
    {"templates/find.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/find.mustache"
    , 0}},
    {"templates/forgot.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/forgot.mustache"
    , 0}},
    {"templates/help.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/help.mustache"
    , 0}},
    {"templates/hidden.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/hidden.mustache"
    , 0}},
    {"templates/history.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/history.mustache"
    , 0}},
    {"templates/holdings.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/holdings.mustache"
    , 0}},
    {"templates/home.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/home.mustache"
    , 0}},
    {"templates/hook.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/hook.mustache"
    , 0}},
    {"templates/hooks.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/hooks.mustache"
    , 0}},
    {"templates/identity-provider.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/identity-provider.mustache"
    , 0}},
    {"templates/import.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/import.mustache"
    , 0}},
    {"templates/jobs.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/jobs.mustache"
    , 0}},
    {"templates/keys.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/keys.mustache"
    , 0}},
    {"templates/layout.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/layout.mustache"
    , 0}},
    {"templates/list-column.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/list-column.mustache"
    , 0}},
    {"templates/list-foot.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/list-foot.mustache"
    , 0}},
    {"templates/list-head.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/list-head.mustache"
    , 0}},
    {"templates/list-top.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/list-top.mustache"
    , 0}},
    {"templates/login-company.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/login-company.mustache"
    , 0}},
    {"templates/login-passkey.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/login-passkey.mustache"
    , 0}},
    {"templates/login.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/login.mustache"
    , 0}},
    {"templates/look-up.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/look-up.mustache"
    , 0}},
    {"templates/me.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/me.mustache"
    , 0}},
    {"templates/merger-news.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/merger-news.mustache"
    , 0}},
    {"templates/merger.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/merger.mustache"
    , 0}},
    {"templates/mergers.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/mergers.mustache"
    , 0}},
    {"templates/messages.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/messages.mustache"
    , 0}},
    {"templates/my-numbers.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/my-numbers.mustache"
    , 0}},
    {"templates/number-actions.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number-actions.mustache"
    , 0}},
    {"templates/number-available.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number-available.mustache"
    , 0}},
    {"templates/number-buttons.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number-buttons.mustache"
    , 0}},
    {"templates/number-fact.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number-fact.mustache"
    , 0}},
    {"templates/number-head.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number-head.mustache"
    , 0}},
    {"templates/number-input.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number-input.mustache"
    , 0}},
    {"templates/number.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/number.mustache"
    , 0}},
    {"templates/ocn.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/ocn.mustache"
    , 0}},
    {"templates/ocns.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/ocns.mustache"
    , 0}},
    {"templates/operations.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/operations.mustache"
    , 0}},
    {"templates/order.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/order.mustache"
    , 0}},
    {"templates/other-nodes.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/other-nodes.mustache"
    , 0}},
    {"templates/outbox.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/outbox.mustache"
    , 0}},
    {"templates/outcome-table.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/outcome-table.mustache"
    , 0}},
    {"templates/people.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/people.mustache"
    , 0}},
    {"templates/pick-carrier.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/pick-carrier.mustache"
    , 0}},
    {"templates/pick-customer.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/pick-customer.mustache"
    , 0}},
    {"templates/pin.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/pin.mustache"
    , 0}},
    {"templates/port-accounts.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-accounts.mustache"
    , 0}},
    {"templates/port-actions.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-actions.mustache"
    , 0}},
    {"templates/port-buttons.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-buttons.mustache"
    , 0}},
    {"templates/policy-control.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/policy-control.mustache"
    , 0}},
    {"templates/policy-review.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/policy-review.mustache"
    , 0}},
    {"templates/policy.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/policy.mustache"
    , 0}},
    {"templates/port-customer.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-customer.mustache"
    , 0}},
    {"templates/port-details.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-details.mustache"
    , 0}},
    {"templates/port-facts.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-facts.mustache"
    , 0}},
    {"templates/port-in-form.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-in-form.mustache"
    , 0}},
    {"templates/port-in.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-in.mustache"
    , 0}},
    {"templates/port-list.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-list.mustache"
    , 0}},
    {"templates/port-objection.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-objection.mustache"
    , 0}},
    {"templates/port-order-numbers.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-order-numbers.mustache"
    , 0}},
    {"templates/port-page.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-page.mustache"
    , 0}},
    {"templates/port-picks.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-picks.mustache"
    , 0}},
    {"templates/port-resubmit.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-resubmit.mustache"
    , 0}},
    {"templates/port-reversal-new.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-reversal-new.mustache"
    , 0}},
    {"templates/port-reversal-numbers.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-reversal-numbers.mustache"
    , 0}},
    {"templates/port-reversal.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-reversal.mustache"
    , 0}},
    {"templates/port-reversals.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-reversals.mustache"
    , 0}},
    {"templates/port-routing.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-routing.mustache"
    , 0}},
    {"templates/port-rows.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-rows.mustache"
    , 0}},
    {"templates/port-status.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-status.mustache"
    , 0}},
    {"templates/port-tiles.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-tiles.mustache"
    , 0}},
    {"templates/port-timeline.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-timeline.mustache"
    , 0}},
    {"templates/undo.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/undo.mustache"
    , 0}},
    {"templates/port-verdict.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port-verdict.mustache"
    , 0}},
    {"templates/port.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/port.mustache"
    , 0}},
    {"templates/porting.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/porting.mustache"
    , 0}},
    {"templates/ports.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/ports.mustache"
    , 0}},
    {"templates/program.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/program.mustache"
    , 0}},
    {"templates/range-cell.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/range-cell.mustache"
    , 0}},
    {"templates/readings.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/readings.mustache"
    , 0}},
    {"templates/recovery-code.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/recovery-code.mustache"
    , 0}},
    {"templates/register.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/register.mustache"
    , 0}},
    {"templates/report-tabs.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/report-tabs.mustache"
    , 0}},
    {"templates/reports-counting.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/reports-counting.mustache"
    , 0}},
    {"templates/reports.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/reports.mustache"
    , 0}},
    {"templates/search.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/search.mustache"
    , 0}},
    {"templates/secret.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/secret.mustache"
    , 0}},
    {"templates/sidebar.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/sidebar.mustache"
    , 0}},
    {"templates/state.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/state.mustache"
    , 0}},
    {"templates/subscribe.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/subscribe.mustache"
    , 0}},
    {"templates/import-options.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/import-options.mustache"
    , 0}},
    {"templates/table-mapping.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/table-mapping.mustache"
    , 0}},
    {"templates/table-menu.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/table-menu.mustache"
    , 0}},
    {"templates/import-results.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/import-results.mustache"
    , 0}},
    {"templates/time.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/time.mustache"
    , 0}},
    {"templates/timeline.mustache", (const unsigned char[]){
#embed "../RegistryWeb/Files/templates/timeline.mustache"
    , 0}},
};

const cconsole_file *const cconsole_files = files;
const size_t cconsole_file_count = sizeof files / sizeof *files;
