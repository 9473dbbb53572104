// Notices when the page's node stops responding, and says how far the work got.
"use strict";
(() => {
  const banner = document.getElementById("node-down");
  const progress = document.getElementById("node-down-progress");
  const dot = document.querySelector(".topbar .node .dot"), usualDot = dot.className;
  let misses = 0, timer;

  const show = text => {
    // Screen readers announce every change to an alert.
    if (progress.textContent !== text) progress.textContent = text;
    dot.className = "dot dot-bad";
    banner.hidden = false;
  };

  const check = async () => {
    clearTimeout(timer);
    if (!document.hidden) {
      // The check sends no cookie, so that an open page does not keep its session alive.
      const isUp = await fetch("/healthz", { credentials: "omit", cache: "no-store", signal: AbortSignal.timeout(8000) })
        .then(response => response.status < 502, () => false);
      misses = isUp ? 0 : misses + 1;
      if (isUp) dot.className = usualDot;
      if (isUp) banner.hidden = true;
      if (misses >= 2) {
        show(document.querySelector("[data-progress]")?.dataset.progress ?? "What you entered stays on this page, and you can submit it when the node is back.");
      }
    }
    clearTimeout(timer);
    timer = setTimeout(check, misses === 1 ? 500 : 3000);
  };
  timer = setTimeout(check, 3000);
  document.addEventListener("visibilitychange", check);

  // Submitting a form to a dead node would replace the page with the browser's error page.
  document.addEventListener("submit", event => {
    if (misses < 2) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    banner.focus();
  }, true);
})();

// Takes the form that the user is filling in along to another node. The draft travels in the link's fragment, which no
// server sees, encrypted with the user's own key. It is only put back into the form, and never submitted.
// If a draft has arrived, `carriedDraft` is a promise that resolves once the page has dealt with it.
const carriedDraft = (() => {
  const mark = "#draft=", lifetime = 3600000, byteLimit = 48000;
  // The link drops the list's filter and page, so a form that acts on a selection would act on other numbers there.
  const carried = "main form[method=post]:not([data-selection])";
  const forms = [...document.querySelectorAll(carried)];
  const action = form => form.getAttribute("action");
  const isTicked = field => ["checkbox", "radio"].includes(field.type);
  const fieldsOf = form => [...form.elements].filter(field => field.name && field.matches("input, select, textarea") && !["hidden", "file", "submit"].includes(field.type));
  // Any table can have a column of PINs.
  const isSecret = field => field.type === "password" || ["pin", "code"].includes(field.name) || mayHavePINs(field) || field.type === "textarea" && /^.*\bpin\b/i.test(field.value);
  const fromBase64 = text => Uint8Array.from(atob(text), letter => letter.charCodeAt(0));
  const toBase64 = bytes => btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));

  // The other node may ask for a login first, so the draft waits in this tab.
  const attempt = work => { try { return work(); } catch { return null; } };
  if (location.hash.startsWith(mark)) {
    attempt(() => sessionStorage.setItem("draft", location.hash.slice(mark.length, 2 * byteLimit)));
    history.replaceState(null, "", location.pathname + location.search);
  }
  if (!forms.some(form => fieldsOf(form).length)) return;

  // A visitor who is not logged in has no key.
  let key, started;
  const fetchKey = async () => {
    const answer = await (await fetch("/draft-key")).json();
    if (answer.key) key = await crypto.subtle.importKey("raw", fromBase64(answer.key), "AES-GCM", false, ["encrypt", "decrypt"]);
  };

  // A page that answers a form shows that form again, with what was entered.
  let edited = forms.find(form => action(form) === location.pathname);

  const draftOf = (form, page, hasLists) => {
    const draft = { page, action: action(form), at: Date.now(), values: [], leftOut: [] };
    for (const field of fieldsOf(form)) {
      if (isSecret(field) || field.type === "textarea" && !hasLists) {
        if (field.value || form.elements[field.name + ".again"]?.value) draft.leftOut.push(field.name);
      } else if (form.elements["old." + field.name]?.value !== field.value) {
        // An unchanged field of an edit form stays behind, so that it can't undo somebody else's change.
        draft.values.push([field.name, field.value, isTicked(field) ? field.checked : null]);
      }
    }
    return new TextEncoder().encode(JSON.stringify(draft));
  };

  document.addEventListener("click", async event => {
    const link = event.target.closest(".other-nodes a");
    if (!link || !key || !edited || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const bytes = [true, false].map(hasLists => draftOf(edited, link.pathname, hasLists)).find(bytes => bytes.length <= byteLimit);
    if (!bytes) return;
    event.preventDefault();
    const iv = crypto.getRandomValues(new Uint8Array(12));
    const sealed = new Uint8Array(await crypto.subtle.encrypt({ name: "AES-GCM", iv }, key, bytes));
    location.assign(link.href + mark + toBase64([...iv, ...sealed]));
  });

  const fill = (form, draft) => {
    const changed = [];
    for (const field of fieldsOf(form)) {
      const place = draft.values.findIndex(([name, value]) => name === field.name && (!isTicked(field) || value === field.value));
      if (place < 0) continue;
      const [[, value, checked]] = draft.values.splice(place, 1);
      const [property, wanted] = isTicked(field) ? ["checked", checked] : ["value", value];
      if (field[property] !== wanted) { field[property] = wanted; changed.push(field); }
    }
    // With this mark, the node refuses the form without its secret, instead of going ahead differently.
    for (const name of draft.leftOut) if (form.elements[name + ".again"]) form.elements[name + ".again"].value = "1";
    if (draft.leftOut.includes("pin") && form.elements["pin.kept"]) form.elements.pin.value = pinMask;
    const missing = fieldsOf(form).filter(field => draft.leftOut.includes(field.name));
    if (!changed.length && !missing.length) return;
    for (const field of [...changed, ...missing]) field.closest("details")?.setAttribute("open", "");
    for (const field of changed) field.dispatchEvent(new Event("input", { bubbles: true }));
    const labels = missing.map(field => "“" + (field.ariaLabel ?? field.labels[0]?.firstChild.textContent.trim() ?? field.name) + "”");
    const note = Object.assign(document.createElement("p"), { id: "draft-note", className: "banner banner-warn rounded-banner", role: "status" });
    note.textContent = "What you entered on the other node is back in this form. Check it, then submit it."
      + (labels.length ? ` Secrets and very long lists stay behind, so fill in ${labels.join(" and ")} again.` : "");
    form.before(note);
    note.scrollIntoView({ block: "center" });
  };

  const restore = async () => {
    const text = sessionStorage.getItem("draft");
    if (!key || !text) return;
    sessionStorage.removeItem("draft");
    const bytes = fromBase64(text);
    // This fails unless the user's own browser made the draft.
    const plain = await crypto.subtle.decrypt({ name: "AES-GCM", iv: bytes.subarray(0, 12) }, key, bytes.subarray(12));
    const draft = JSON.parse(new TextDecoder().decode(plain));
    if (Date.now() - draft.at > lifetime) return;
    if (draft.page !== location.pathname) return sessionStorage.setItem("draft", text);
    const form = forms.find(form => action(form) === draft.action);
    if (form) fill(form, draft);
  };

  // Without a draft, the link still leads to the same page.
  const start = () => started ??= fetchKey().then(restore, () => { started = undefined; }).catch(() => {})
    .finally(() => { document.body.dataset.drafts = key ? "on" : "off"; });

  // Get the key as soon as there is something to carry, while the node is still there.
  document.addEventListener("input", ({ target }) => {
    if (!target.form?.matches(carried)) return;
    edited = target.form;
    start();
  });
  if (attempt(() => sessionStorage.getItem("draft"))) return start();
  if (edited) start();
})();
