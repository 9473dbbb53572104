// The port order form: keeps an unsent order as a draft in this browser. The PIN is never stored.
"use strict";
document.addEventListener("DOMContentLoaded", async () => {
  const prefix = "e164 port order draft ";
  const lifetime = 7 * 86400000;
  // A browser can forbid storage, in which case there are no drafts.
  const attempt = work => { try { return work(); } catch { return undefined; } };

  // The page that confirms a new order ends the draft. If the order is refused, the draft stays.
  const sent = attempt(() => sessionStorage.getItem(prefix));
  attempt(() => sessionStorage.removeItem(prefix));
  if (sent && document.getElementById("port-order") && document.querySelector(".notice")) attempt(() => localStorage.removeItem(sent));

  const form = document.getElementById("port-order-form");
  if (!form) return;
  form.elements.pin.addEventListener("input", () => { if (form.elements.pin.value) form.elements.usesPIN.checked = true; });
  form.elements.usesPIN.addEventListener("change", () => { if (!form.elements.usesPIN.checked) form.elements.pin.value = ""; });
  if (!form.dataset.draft) return;

  const key = prefix + form.dataset.draft;
  const fields = [...form.elements].filter(field => field.name && field.name !== "pin" && !["hidden", "submit", "file"].includes(field.type));
  const value = field => field.type === "checkbox" ? field.checked : field.value;
  const save = () => attempt(() => {
    if (!fields.some(value)) return localStorage.removeItem(key);
    localStorage.setItem(key, JSON.stringify({ at: Date.now(), values: Object.fromEntries(fields.map(field => [field.name, value(field)])) }));
  });
  form.addEventListener("input", save);
  form.addEventListener("submit", () => { save(); attempt(() => sessionStorage.setItem(prefix, key)); });

  // A draft from another node is newer than the one in this browser, so it gets the form first.
  await carriedDraft;
  const draft = attempt(() => JSON.parse(localStorage.getItem(key)));
  if (!draft || fields.some(value)) return;
  if (Date.now() - draft.at > lifetime) return save();
  const fill = values => {
    for (const field of fields) field[field.type === "checkbox" ? "checked" : "value"] = values[field.name] ?? "";
  };
  fill(draft.values);
  for (const field of fields.filter(value)) field.closest("details")?.setAttribute("open", "");
  const discard = element("button", { type: "button", class: "btn btn-outline btn-sm" }, "Discard draft");
  const text = "Restored your draft from " + ago(Date.now() - draft.at) + "." + (draft.values.usesPIN ? ` Enter the ${form.elements.usesPIN.dataset.word} again.` : "");
  const note = element("div", { class: "banner banner-warn rounded-banner port-banner", role: "status" }, element("p", {}, text), discard);
  form.before(note);
  discard.addEventListener("click", () => { fill({}); save(); note.remove(); });
});
