// The port-in form: keeps an unsent request as a draft in this browser. PINs are never stored.
"use strict";
document.addEventListener("DOMContentLoaded", async () => {
  const prefix = "e164 port order draft ";
  const lifetime = 7 * 86400000;
  // A browser can forbid storage, in which case there are no drafts.
  const attempt = work => { try { return work(); } catch { return undefined; } };

  const form = document.getElementById("port-form");
  if (!form?.dataset.draft) return;
  form.elements.pin.addEventListener("focus", () => form.elements.pin.select());
  const key = prefix + form.dataset.draft;
  const fields = [...form.elements].filter(field => field.name && !["hidden", "submit", "file"].includes(field.type));
  const value = field => field.type === "checkbox" ? field.checked : field.name === "pin" ? field.value && pinMask : mayHavePINs(field) ? "" : field.value;
  const save = () => attempt(() => {
    if (!fields.some(value)) return localStorage.removeItem(key);
    localStorage.setItem(key, JSON.stringify({ at: Date.now(), values: Object.fromEntries(fields.map(field => [field.name, value(field)])) }));
  });
  form.addEventListener("input", save);
  // A page that answers the form with a preview or an error saves it again.
  form.addEventListener("submit", () => attempt(() => localStorage.removeItem(key)));
  if (document.querySelector("#port-results, main .alert-box")) save();

  // A draft from another node is newer than the one in this browser, so it gets the form first.
  await carriedDraft;
  const draft = attempt(() => JSON.parse(localStorage.getItem(key)));
  if (!draft || form.elements.csv.value || fields.some(value)) return;
  if (Date.now() - draft.at > lifetime) return save();
  const fill = values => {
    for (const field of fields) field[field.type === "checkbox" ? "checked" : "value"] = values[field.name] ?? "";
  };
  fill(draft.values);
  for (const field of fields.filter(value)) field.closest("details")?.setAttribute("open", "");
  const discard = element("button", { type: "button", class: "btn btn-outline btn-sm" }, "Discard draft");
  const text = "Restored your draft from " + ago(Date.now() - draft.at) + (draft.values.csv ? "." : ", without its list.") + (draft.values.pin ? ` Enter the ${form.elements.pin.dataset.word} again.` : "");
  const note = element("div", { class: "banner banner-warn rounded-banner port-banner", role: "status" }, element("p", {}, text), discard);
  form.before(note);
  discard.addEventListener("click", () => { fill({}); save(); note.remove(); });
});
