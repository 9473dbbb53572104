// Progressive enhancement for the console. Every form also works without JavaScript.
"use strict";
document.documentElement.classList.add("js");

const assets = () => document.body.dataset.assets;
const element = (name, attributes = {}, ...children) => {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key === "class") made.className = value; else made.setAttribute(key, value);
  }
  made.append(...children);
  return made;
};
const svg = (name, attributes = {}, text) => {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  if (text !== undefined) made.textContent = text;
  return made;
};

// Use the node's clock, because the browser's may be wrong.
const ahead = Date.parse(document.body.dataset.now) - Date.now() || 0;
const now = () => Date.now() + ahead;

// Times are relative unless they are marked `data-exact`. Hovering shows the exact time.
const length = seconds => {
  for (const [limit, unit, name] of [[60, 1, "s"], [3600, 60, "min"], [86400, 3600, "h"], [86400 * 60, 86400, "d"]]) {
    if (seconds < limit) return Math.floor(seconds / unit) + " " + name;
  }
  return Math.floor(seconds / 86400 / 30) + " months";
};
const ago = milliseconds => milliseconds < 2000 ? "just now" : length(milliseconds / 1000) + " ago";
// The time remaining, such as 6 d 23 h. Seconds appear in the last hour.
const left = milliseconds => {
  const seconds = Math.floor(milliseconds / 1000);
  if (seconds <= 0) return "no time";
  const [days, hours, minutes] = [Math.floor(seconds / 86400), Math.floor(seconds / 3600) % 24, Math.floor(seconds / 60) % 60];
  if (days) return days + " d " + hours + " h";
  return hours ? hours + " h " + minutes + " min" : minutes + " min " + seconds % 60 + " s";
};
const countDown = root => {
  for (const time of root.querySelectorAll("time[data-countdown]")) time.textContent = left(new Date(time.dateTime) - now());
};
// The node's format, such as Mon, Dec 28, 11:59 PM ET or Mon 28 Dec, 23:59 London time, in the browser's time zone.
const exact = at => {
  const year = Math.abs(at - now()) > 183 * 86400000 ? "numeric" : undefined;
  const parts = { weekday: "short", month: "short", day: "numeric", year, hour: "numeric", minute: "2-digit" };
  if ("dayFirst" in document.body.dataset) {
    const format = new Intl.DateTimeFormat("en-US", { ...parts, hour: "2-digit", hourCycle: "h23" });
    const part = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, value]));
    const zone = format.resolvedOptions().timeZone.replace(/.*\/(.*)/, "$1 time").replaceAll("_", " ");
    return `${part.weekday} ${part.day} ${part.month}${year ? " " + part.year : ""}, ${part.hour}:${part.minute} ${zone}`;
  }
  const text = at.toLocaleString(undefined, { ...parts, timeZoneName: "shortGeneric" });
  // UTC has no generic name.
  return text.includes("GMT") ? at.toLocaleString(undefined, { ...parts, timeZoneName: "short" }) : text;
};
const tellTimes = root => {
  for (const time of root.querySelectorAll("time[datetime]")) {
    const at = new Date(time.dateTime);
    if (isNaN(at)) continue;
    if ("exact" in time.dataset) { time.textContent = exact(at); continue; }
    time.title = exact(at);
    if ("countdown" in time.dataset) continue;
    const passed = now() - at;
    time.textContent = passed > -1000 ? ago(passed) : "in " + length(-passed / 1000);
  }
};
const timeElement = iso => element("time", { datetime: iso }, "");
setInterval(() => tellTimes(document), 30000);
setInterval(() => countDown(document), 1000);

const stateElement = name =>
  element("span", { class: "state state-" + name }, element("span", { class: "state-dot", "aria-hidden": "true" }), name);

// The port-in form shows this in place of a PIN. Only the node can tell a list's PINs from its other cells.
const pinMask = "••••";
const mayHavePINs = field => "pins" in field.dataset && [
  /pin|pac|passcode|rio|nip|•/i, /\w{3,5}-\w{3,5}-\w{3,5}-\w\w?\b/, /[a-z]-?\d|\d-?[a-z]/i,
  /(^|[,;\t|"]|\d{6} |\d{3}[ -]\d{4} )\s*\d{6,9} *($|[,;\t|"])/m, /\d *[,;\t|] *\d{10,12} *$/m,
].some(sign => sign.test(field.value));

// Copy buttons.
const prepareCopies = root => {
  for (const button of root.querySelectorAll("[data-copy]")) {
    button.hidden = !navigator.clipboard;
    button.addEventListener("click", async () => {
      await navigator.clipboard.writeText(button.dataset.copy);
      button.classList.add("dot-ok");
      setTimeout(() => button.classList.remove("dot-ok"), 600);
    });
  }
};

// A space in a query is encoded as a plus sign, so a leading space must not become a number's plus sign.
document.addEventListener("formdata", event => {
  if (event.target.method !== "get") return;
  const { formData } = event;
  for (const [name, value] of [...formData]) if (formData.getAll(name).length === 1) formData.set(name, value.trim());
});

// Live filters fetch the same page and replace only the results.
const prepareLive = root => {
  for (const form of root.querySelectorAll("form[data-live]")) {
    let timer, running;
    const ask = async () => {
      const query = new URLSearchParams([...new FormData(form)].filter(([, value]) => value !== ""));
      const url = form.getAttribute("action") + (query.size || query.toString() ? "?" + query : "");
      running?.abort();
      running = new AbortController();
      try {
        const response = await fetch(url, { signal: running.signal, headers: { "X-Requested-With": "fetch" } });
        const page = new DOMParser().parseFromString(await response.text(), "text/html");
        const target = document.querySelector(form.dataset.live);
        const fresh = page.querySelector(form.dataset.live);
        if (!target || !fresh) return;
        target.replaceChildren(...fresh.childNodes);
        history.replaceState(null, "", url);
        prepare(target);
        document.dispatchEvent(new CustomEvent("results", { detail: target }));
      } catch (error) {
        if (error.name !== "AbortError") throw error;
      }
    };
    form.ask = ask;
    form.addEventListener("input", event => {
      if (event.target.type === "file") return;
      clearTimeout(timer);
      timer = setTimeout(ask, 250);
    });
    form.addEventListener("submit", event => { event.preventDefault(); ask(); });
  }
};

// Validate a value with the server's rules as the user types.
const prepareChecks = root => {
  for (const input of root.querySelectorAll("[data-check]")) {
    let timer;
    const hint = element("div", { class: "check-hint", "aria-live": "polite" });
    input.insertAdjacentElement("afterend", hint);
    input.addEventListener("input", () => {
      clearTimeout(timer);
      timer = setTimeout(async () => {
        const value = input.value;
        const query = new URLSearchParams({ field: input.dataset.check, country: document.body.dataset.country, value: value.slice(0, 2000).trim() });
        const response = await fetch("/check?" + query);
        if (!response.ok || input.value !== value) return;
        const answer = await response.json();
        hint.className = answer.problem ? "check-problem" : "check-hint";
        hint.textContent = answer.problem || answer.hint || "";
        if (answer.problem) input.setAttribute("aria-invalid", "true"); else input.removeAttribute("aria-invalid");
      }, 300);
    });
  }
};

// Repeat a validation error next to its field, and focus the field.
const prepareProblems = () => {
  for (const alert of document.querySelectorAll("[data-problem]")) {
    const name = CSS.escape(alert.dataset.problem);
    const fields = [...document.querySelectorAll(`main form[method=post] :is([name="${name}"], [data-field~="${name}"]):not([type=hidden])`)];
    const input = fields.find(field => field.form.getAttribute("action") === location.pathname) ?? fields[0];
    if (!input) continue;
    input.closest("details")?.setAttribute("open", "");
    input.setAttribute("aria-invalid", "true");
    if (!["checkbox", "radio"].includes(input.type)) {
      const hint = element("div", { class: "check-problem", id: "field-problem" }, (alert.querySelector("[data-detail]") ?? alert.querySelector("strong")).textContent);
      input.insertAdjacentElement("afterend", hint);
      input.setAttribute("aria-describedby", hint.id);
      input.addEventListener("input", () => { hint.remove(); input.removeAttribute("aria-invalid"); }, { once: true });
    }
    input.focus();
  }
};

const keys = { A: 2, B: 2, C: 2, D: 3, E: 3, F: 3, G: 4, H: 4, I: 4, J: 5, K: 5, L: 5, M: 6, N: 6, O: 6, P: 7, Q: 7, R: 7, S: 7, T: 8, U: 8, V: 8, W: 9, X: 9, Y: 9, Z: 9 };
// X and N are wildcards unless they are part of a word. O and l next to digits are read as digits.
const pressed = word =>
  /^[\dxn]*$/i.test(word) ? word.toUpperCase()
    : /\d/.test(word) && /^[\dOoIl]*$/.test(word) ? word.replace(/o/gi, "0").replace(/[Il]/g, "1")
    : [...word.toUpperCase()].map(c => keys[c] ?? c).join("");
const prepareKeypads = root => {
  for (const input of root.querySelectorAll("[data-keypad]")) {
    const hint = document.getElementById(input.getAttribute("aria-describedby"));
    const first = "Letters match their keypad digits.";
    input.addEventListener("input", () => {
      const text = input.value.toUpperCase();
      const digits = input.value.replace(/[a-z\d]+/gi, pressed);
      if (hint) hint.textContent = digits === text ? first : text + " is " + digits;
    });
  }
};

// Format North American numbers as the user types. Input that starts with + or has letters is left alone.
const prepareMasks = root => {
  if (!("mask" in document.body.dataset)) return;
  for (const input of root.querySelectorAll("input[type=tel]")) {
    input.addEventListener("input", () => {
      const digits = input.value.replace(/\D/g, "");
      if (/[^\d\s().-]/.test(input.value) || /^[01]/.test(digits) || digits.length > 10) return;
      // Regrouping 55 1234 5678 would hide that it is from another country.
      if (/^\(?\d{1,2}\D/.test(input.value)) return;
      // Don't reformat while the user edits the middle of the value.
      if (input.selectionStart !== input.value.length) return;
      const [area, exchange, line] = [digits.slice(0, 3), digits.slice(3, 6), digits.slice(6)];
      input.value = line ? "(" + area + ") " + exchange + "-" + line : exchange ? "(" + area + ") " + exchange : area;
    });
  }
};

// Asks the node what a form would remove or replace. A form with a `confirm` field is never carried out here.
const lossesOf = async (form, submitter) => {
  const body = new URLSearchParams(new FormData(form, submitter));
  body.set("confirm", "preview");
  try {
    const action = submitter?.getAttribute("formaction") ?? form.getAttribute("action");
    const response = await fetch(action, { method: "POST", body, headers: { Accept: "application/json" } });
    // The form itself will be refused in the same way, for example because the session has ended.
    if (response.status >= 400 && response.status < 500) return [];
    return (await response.json()).losses;
  } catch {
    return ["The preview failed, so what would be lost is unknown."];
  }
};

// Show a form's losses and ask before submitting it. An empty `data-confirm` asks only if something would be lost.
const prepareQuestions = root => {
  for (const form of root.querySelectorAll("form[data-confirm], form:has(button[data-confirm])")) {
    let isConfirmed = false;
    let isWaiting = false;
    form.addEventListener("submit", async event => {
      const { submitter } = event;
      const { confirm, confirmTitle } = (submitter?.dataset.confirm ? submitter : form).dataset;
      if (isConfirmed || confirm === undefined) return;
      event.preventDefault();
      if (isWaiting) return;
      isWaiting = true;
      const losses = await lossesOf(form, submitter);
      isWaiting = false;
      // The confirmation covers one submission, because the form can be edited again if the browser returns to it.
      const submit = () => { isConfirmed = true; form.requestSubmit(submitter ?? undefined); isConfirmed = false; };
      if (!confirm && !losses.length) { submit(); return; }
      const verb = (!confirm && submitter?.textContent.trim()) || confirmTitle || "Continue";
      const dialog = element("dialog", { "aria-labelledby": "dialog-title" });
      const cancel = element("button", { type: "button", class: "btn btn-outline" }, /cancel/i.test(verb) ? "Go back" : "Cancel");
      const go = element("button", { type: "button", class: "btn btn-accent" }, verb);
      dialog.append(element("h2", { id: "dialog-title" }, verb + "?"));
      if (confirm) dialog.append(element("p", {}, confirm));
      if (losses.length) dialog.append(element("ul", { class: "text-break" }, ...losses.map(line => element("li", {}, line))));
      dialog.append(element("div", { class: "button-row" }, go, cancel));
      document.body.append(dialog);
      dialog.addEventListener("close", () => dialog.remove());
      cancel.addEventListener("click", () => dialog.close());
      go.addEventListener("click", () => { dialog.close(); submit(); });
      dialog.showModal();
      go.focus();
    });
  }
};

// Prevent double submission.
const prepareForms = root => {
  for (const form of root.querySelectorAll("form[method=post]")) {
    form.addEventListener("submit", event => {
      if (event.defaultPrevented) return;
      if (form.dataset.sent) { event.preventDefault(); return; }
      form.dataset.sent = "1";
      setTimeout(() => delete form.dataset.sent, 3000);
    });
  }
  for (const form of root.querySelectorAll("form[data-resubmit]")) setTimeout(() => form.requestSubmit(), 1500);
};

// Sortable table columns.
const prepareSorting = root => {
  for (const header of root.querySelectorAll("th[data-sort]")) {
    const button = element("button", { type: "button" }, ...header.childNodes);
    header.replaceChildren(button);
    button.addEventListener("click", () => {
      const body = header.closest("table").tBodies[0];
      const index = header.cellIndex;
      const down = header.getAttribute("aria-sort") === "ascending";
      for (const other of header.parentElement.children) other.removeAttribute("aria-sort");
      header.setAttribute("aria-sort", down ? "descending" : "ascending");
      const plain = cell => cell.classList.contains("right") ? cell.textContent.replaceAll(",", "") : cell.textContent;
      const value = row => row.cells[index]?.dataset.value ?? (row.cells[index] ? plain(row.cells[index]).trim() : "");
      const rows = [...body.rows].sort((a, b) => value(a).localeCompare(value(b), undefined, { numeric: true }));
      body.append(...(down ? rows.reverse() : rows));
    });
  }
};

// The select-all checkbox toggles all of the form's checkboxes with a given name.
const prepareTicks = root => {
  for (const box of root.querySelectorAll("[data-tick]")) {
    const boxes = () => box.form.querySelectorAll(`input[type=checkbox][name="${box.dataset.tick}"]`);
    box.closest("label").hidden = false;
    box.addEventListener("change", () => { for (const other of boxes()) other.checked = box.checked; });
    box.form.addEventListener("change", event => { if (event.target.name === box.dataset.tick) box.checked = [...boxes()].every(other => other.checked); });
  }
};

// The encodings that spreadsheets save text in, by the names that the node knows.
const encodings = {
  "windows-1252": "Western European (Windows-1252)", macintosh: "Western European (Mac Roman)",
  "windows-1250": "Central European (Windows-1250)", "iso-8859-2": "Central European (ISO 8859-2)", "windows-1257": "Baltic (Windows-1257)",
  "windows-1251": "Cyrillic (Windows-1251)", "windows-1253": "Greek (Windows-1253)", "windows-1254": "Turkish (Windows-1254)",
  "windows-1255": "Hebrew (Windows-1255)", "windows-1256": "Arabic (Windows-1256)", "windows-874": "Thai (Windows-874)",
  "windows-1258": "Vietnamese (Windows-1258)", shift_jis: "Japanese (Shift JIS)", "windows-949": "Korean (Windows-949)",
  gb18030: "Simplified Chinese (GB 18030)", big5: "Traditional Chinese (Big5)", "utf-16le": "Unicode (UTF-16LE)", "utf-16be": "Unicode (UTF-16BE)",
};

// Returns the text of a dropped or chosen file. The node decodes it, decompresses it, or converts a sheet to CSV.
// An error has a `question` if the node needs to be told the sheet or the encoding.
const readTable = async (file, form, choice, warn) => {
  if (file.size > Number(document.body.dataset.largestFile)) throw new Error("This file is too large for the console. Split it into smaller files.");
  const headers = { "Content-Type": "application/octet-stream", "E164-Form-Token": form.elements.token.value };
  const response = await fetch("/import/file?" + new URLSearchParams(choice), { method: "POST", headers, body: file });
  const text = await response.text();
  const asking = (message, question) => Object.assign(new Error(message), { question });
  if (response.status === 409) throw asking("", { name: "sheet", label: "This workbook has several lists.", prompt: "Choose a sheet", options: text.split("\n").map(name => [name, name]) });
  if (response.status === 415) throw asking(text, { name: "encoding", label: "Encoding", prompt: "Choose an encoding", options: Object.entries(encodings) });
  if (!response.ok || response.redirected) throw new Error(response.status === 422 ? text : "The file could not be read. Try again.");
  warn(decodeURIComponent(response.headers.get("E164-File-Warning") ?? ""));
  return text;
};

const prepareDrops = root => {
  for (const area of root.querySelectorAll("[data-drop]")) {
    const text = area.querySelector("textarea");
    const file = area.querySelector("input[type=file]");
    let menu, latest;
    const note = area.appendChild(element("p", { class: "warn-text mb-0", role: "status" }));
    // The menu stays, so that the user can choose again after seeing the text.
    const ask = (chosen, { name, label, prompt, options }) => {
      const select = element("select", { class: "form-select" }, ...[["", prompt], ...options].map(([value, words]) => element("option", { value }, words)));
      select.addEventListener("change", () => select.value && take(chosen, { [name]: select.value }));
      area.append(menu = element("label", { class: "form-label d-block mt-2" }, label, select));
      select.focus();
    };
    const take = async (chosen, choice) => {
      if (!chosen) return;
      if (!choice) menu?.remove();
      let content, failure, warning = "";
      const turn = latest = {};
      try { content = await readTable(chosen, area.closest("form"), choice, words => { warning = words; }); } catch (error) { failure = error; }
      // Arrow keys step through a menu faster than the node answers.
      if (turn !== latest) return;
      note.textContent = warning;
      if (!failure || failure.question) text.value = content ?? "";
      text.dispatchEvent(new Event("input", { bubbles: true }));
      if (failure?.question) {
        note.textContent = failure.message;
        if (!choice) ask(chosen, failure.question);
      } else if (failure) {
        text.setCustomValidity(failure.message);
        text.reportValidity();
      } else if (choice?.encoding) {
        note.textContent = "Check that names with accents look right above. If they don't, choose another encoding.";
      }
    };
    text.addEventListener("input", () => text.setCustomValidity(""));
    file?.addEventListener("change", () => take(file.files[0]));
    for (const name of ["dragover", "dragenter"]) area.addEventListener(name, event => { event.preventDefault(); area.classList.add("over"); });
    area.addEventListener("dragleave", () => area.classList.remove("over"));
    area.addEventListener("drop", event => { event.preventDefault(); area.classList.remove("over"); take(event.dataTransfer.files[0]); });
  }
};

// Drag to select numbers in a block's grid.
const prepareGrid = root => {
  const grid = root.querySelector("[data-grid]");
  if (!grid) return;
  const count = document.getElementById("selected-count");
  const tell = () => { if (count) count.textContent = grid.querySelectorAll("input:checked").length; };
  // Drag selection is for the mouse only. On a touch screen, dragging scrolls and tapping toggles a cell.
  const cells = [...grid.querySelectorAll(".cell")], boxes = cells.map(cell => cell.querySelector("input"));
  let anchor, setting, before, isMouse = false;
  // A fast pointer skips cells, so set all numbers from the anchor to the pointer, and restore the others.
  const extend = end => {
    boxes.forEach((box, index) => { if (box) box.checked = (index - anchor) * (index - end) <= 0 ? setting : before[index]; });
    tell();
  };
  grid.addEventListener("pointerdown", event => {
    const index = cells.indexOf(event.target.closest("label.cell"));
    isMouse = event.pointerType === "mouse";
    if (index < 0 || event.button !== 0 || !isMouse) return;
    event.preventDefault();
    if (!event.shiftKey || anchor === undefined) [anchor, setting] = [index, !boxes[index].checked];
    before = boxes.map(box => box?.checked);
    boxes[index].focus();
    extend(index);
  });
  grid.addEventListener("click", event => { if (isMouse && event.target.closest("label.cell") && event.detail) event.preventDefault(); });
  grid.addEventListener("pointermove", event => {
    const index = before ? cells.indexOf(document.elementFromPoint(event.clientX, event.clientY)?.closest(".cell")) : -1;
    if (index >= 0) extend(index);
  });
  window.addEventListener("pointerup", () => { before = undefined; });
  grid.addEventListener("change", tell);
  grid.closest("form")?.addEventListener("reset", () => setTimeout(tell));
  grid.addEventListener("keydown", event => {
    const step = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 50, ArrowUp: -50 }[event.key];
    if (!step) return;
    const next = cells[cells.indexOf(event.target.closest(".cell")) + step];
    if (next) { event.preventDefault(); (next.querySelector("input") ?? next).focus(); }
  });
};

// Progress pages poll until the work is finished.
const followReload = () => {
  const part = document.querySelector("[data-reload]");
  if (!part) return;
  const timer = setInterval(async () => {
    // `node-watch.js` reports a node that does not respond.
    const response = await fetch(location.href).catch(() => {});
    if (!response?.ok) return;
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    const fresh = page.getElementById(part.id);
    if (!fresh) return;
    // The finished page may lack the parts that show progress.
    if (fresh.dataset.reload !== part.dataset.reload) { clearInterval(timer); return location.reload(); }
    if (fresh.dataset.progress) part.dataset.progress = fresh.dataset.progress;
    const progress = part.querySelector("progress"), next = fresh.querySelector("progress");
    if (progress && next) { progress.value = next.value; progress.max = next.max; }
    for (const name of [".card-head", ".counts"]) part.querySelector(name)?.replaceChildren(...fresh.querySelector(name).childNodes);
  }, Number(part.dataset.reload) || 700);
};

const prepare = root => {
  tellTimes(root); countDown(root); prepareCopies(root); prepareLive(root); prepareMasks(root); prepareChecks(root);
  prepareKeypads(root); prepareQuestions(root); prepareForms(root); prepareSorting(root); prepareTicks(root); prepareDrops(root);
  prepareGrid(root);
};

// Follows a live page's stream, which has an event every second, and says when what it shows is not current.
// A browser gives up after a proxy's error page and waits forever for a frozen node, so silence opens a new stream.
const followStream = (url, onEvent, onLost = () => {}) => {
  const state = document.getElementById("stream-state");
  const say = text => { if (state.textContent !== text) state.textContent = text; };
  const lost = () => { say("This node is not responding. Retrying …"); onLost(); };
  let source, timer;
  const watch = () => {
    clearTimeout(timer);
    timer = setTimeout(() => { source.close(); lost(); open(); }, 6000);
  };
  const open = () => {
    source = new EventSource(url);
    source.onerror = lost;
    source.onmessage = event => {
      const view = JSON.parse(event.data);
      say(view.isCurrent === false ? "This node is not current, so recent changes may be missing." : "");
      watch();
      onEvent(view);
    };
    watch();
  };
  window.addEventListener("pagehide", () => source.close());
  open();
};

// Live activity on the home page.
const followPulse = () => {
  const card = document.querySelector("[data-pulse]");
  if (!card || !window.EventSource) return;
  let last;
  const seen = new Set();
  followStream(card.dataset.pulse, pulse => {
    const at = Date.parse(pulse.asOf);
    if (last && at > last.at) {
      const rate = Math.max(0, (pulse.decided - last.decided) * 1000 / (at - last.at));
      document.getElementById("pulse-rate").textContent = rate < 10 ? rate.toFixed(1) : Math.round(rate).toLocaleString();
    }
    last = { at, decided: pulse.decided };
    document.getElementById("pulse-nodes").replaceChildren(...pulse.nodes.map(node => element("span", { class: "pulse-node" },
      element("span", { class: "dot dot-" + (node.isReachable ? "ok" : "warn") }), "n" + node.id,
      element("span", { class: "visually-hidden" }, node.isReachable ? " reachable" : " unreachable"))));
    if (!pulse.latest.length) return;
    const body = document.getElementById("pulse-latest");
    body.replaceChildren(...pulse.latest.map(change => {
      const key = change.number + change.time;
      const row = element("tr", seen.size && !seen.has(key) ? { class: "slide-in" } : {},
        element("td", { class: "tabular" }, change.number), element("td", {}, stateElement(change.state)),
        element("td", {}, "n" + change.node), element("td", {}, timeElement(change.time)));
      seen.add(key);
      return row;
    }));
    tellTimes(body);
  });
};

// Refresh available numbers every few seconds, and fade out any that were allocated.
const watchChips = () => {
  const form = document.getElementById("find-form");
  if (!form) return;
  setInterval(async () => {
    if (document.hidden || !document.querySelector(".chip")) return;
    const response = await fetch(location.pathname + location.search);
    if (!response.ok) return;
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    const free = new Set([...page.querySelectorAll(".chip")].map(chip => chip.getAttribute("href")));
    if (!free.size) return;
    for (const chip of document.querySelectorAll(".chip")) chip.classList.toggle("gone", !free.has(chip.getAttribute("href")));
  }, 5000);
};

document.addEventListener("keydown", event => {
  if (event.key === "/" && !event.ctrlKey && !event.metaKey && !/^(INPUT|TEXTAREA|SELECT)$/.test(document.activeElement.tagName)) {
    event.preventDefault();
    document.getElementById("search").focus();
  }
  if (event.key === "Escape") {
    for (const menu of document.querySelectorAll("details.menu[open]")) menu.open = false;
    document.getElementById("sidebar")?.classList.remove("open");
  }
});
document.addEventListener("click", event => {
  for (const menu of document.querySelectorAll("details.menu[open]")) if (!menu.contains(event.target)) menu.open = false;
});
document.addEventListener("DOMContentLoaded", () => {
  const button = document.getElementById("menu-button");
  button?.addEventListener("click", () => {
    const open = document.getElementById("sidebar").classList.toggle("open");
    button.setAttribute("aria-expanded", open);
    if (open) document.querySelector("#sidebar a")?.focus();
  });
  // The toggle offers the opposite of the current theme.
  const theme = document.getElementById("theme-button");
  if (theme && document.documentElement.dataset.theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches) {
    theme.value = "light";
    theme.setAttribute("aria-label", "Switch to light theme");
  }
  prepare(document);
  prepareProblems();
  followPulse();
  watchChips();
  followReload();
});
