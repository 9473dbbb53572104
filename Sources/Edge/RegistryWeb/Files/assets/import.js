// The import page: a large table is imported in batches, and the results of the batches are added up.
"use strict";

// Splits CSV text into records with their line numbers. If quotes are unbalanced, each line is a record.
const csvRecords = text => {
  const lines = text.split(/\r\n|\r|\n/), records = [];
  let isOpen = false;
  lines.forEach((line, index) => {
    if (isOpen) records.at(-1).text += "\n" + line; else records.push({ line: index + 1, text: line });
    if (line.split('"').length % 2 === 0) isOpen = !isOpen;
  });
  return isOpen ? lines.map((text, index) => ({ line: index + 1, text })) : records;
};

// In a preview, a customer is reported by every batch that names it.
const addCustomers = (sum, part) => {
  if (part.hidden) return;
  const list = sum.querySelector("ul"), keys = sum.keys ??= new Set(sum.hidden ? [] : sum.dataset.keys.split(" "));
  list.append(...[...part.querySelectorAll("li")].filter(item => !keys.has(item.dataset.key)).slice(0, 500 - list.children.length));
  for (const key of part.dataset.keys.split(" ")) keys.add(key);
  sum.querySelector("h2 span").textContent = keys.size.toLocaleString("en-US");
  sum.hidden = false;
};

// Adds the figures and table rows of a batch's results to those of the earlier batches.
const addResults = (sum, part) => {
  const add = (figures, more) => figures.forEach((figure, index) => {
    figure.dataset.count = Number(figure.dataset.count) + Number(more[index].dataset.count);
    figure.textContent = Number(figure.dataset.count).toLocaleString("en-US");
  });
  for (const list of part.querySelectorAll("[data-keys]")) addCustomers(sum.querySelector("#" + list.id), list);
  if (part.querySelector("#import-undo form")) sum.querySelector("#import-undo").replaceWith(part.querySelector("#import-undo"));
  const more = part.querySelectorAll("data");
  sum.querySelectorAll("data").forEach((figure, index) => {
    const keys = figure.dataset.list ? sum.querySelector("#" + figure.dataset.list).keys : undefined;
    figure.value = keys?.size ?? Number(figure.value) + Number(more[index].value);
  });
  for (const sentence of sum.querySelectorAll("[data-sentence]")) {
    const words = ({ value, dataset }) => `${Number(value).toLocaleString("en-US")} ${value === "1" ? dataset.one : dataset.many}`;
    sentence.textContent = [...sentence.nextElementSibling.children].filter(figure => figure.value !== "0").map(words).join(", ") || sentence.textContent;
  }
  for (const table of part.querySelectorAll("table")) {
    const known = sum.querySelector("#" + table.id)?.tBodies[0];
    if (!known) { sum.querySelector("#import-tables").append(table.closest(".card")); continue; }
    for (const row of [...table.tBodies[0].rows]) {
      const same = row.dataset.key && [...known.rows].find(other => other.dataset.key === row.dataset.key);
      if (known.rows.length >= table.dataset.most) {
        known.parentElement.createCaption().textContent = "Only the first numbers are listed.";
        break;
      }
      if (!same) { known.append(row); continue; }
      const figures = same.querySelectorAll("[data-count]");
      add(figures, row.querySelectorAll("[data-count]"));
      if (figures.length > 1) same.classList.toggle("uneven", figures[0].dataset.count !== figures[1].dataset.count);
    }
  }
};

// Each batch brings the whole file, so that the node can compare all rows.
// Each batch's request ID is derived from the form's, so sending the form again repeats nothing.
const sendInBatches = async (form, run, records, size) => {
  const values = new FormData(form), bar = document.getElementById("import-progress");
  const { mark } = document.getElementById("import-form").dataset;
  Object.assign(bar, { hidden: false, max: records.length, value: 0 });
  bar.scrollIntoView({ block: "nearest" });
  let results, mapping, head = [], failure;
  document.getElementById("import-problem").replaceChildren();
  const count = number => Math.max(0, number).toLocaleString("en-US");
  for (let first = 0; first < records.length && !failure; first += size) {
    const body = new URLSearchParams(values);
    body.set("firstLine", records[first].line);
    if (records[first + size]) body.set("lastLine", records[first + size].line - 1);
    body.set("request", values.get("request").slice(0, 40) + `${mark}-${first}`);
    body.set("run", run);
    body.set("remaining", Math.max(0, records.length - first - size));
    const rows = `${count(first - head.length)} of ${count(records.length - head.length)} rows`;
    const done = run === "dry" ? `${rows} were checked, and nothing was changed.` : `${rows} are done. It is safe to import the whole file again on another node.`;
    const state = document.getElementById("import-state");
    if (state && run !== "dry") state.textContent = state.dataset.progress = first ? `The import has started, and ${rows} are done.` : "The import has started.";
    const { response, text } = await nodeWatch.post(form.getAttribute("action"), body, done);
    const page = new DOMParser().parseFromString(text, "text/html");
    const part = page.getElementById("import-results");
    if (!first && part) {
      [results, mapping] = [part, page.getElementById("import-mapping")];
      head = records.filter(record => record.line <= Number(part.dataset.headingLine));
      if (!response.ok) {
        failure = page.querySelector("#import-problem .alert-box");
        break;
      }
    } else if (part && response.ok) {
      addResults(results, part);
    } else {
      // The node's own advice is about this batch alone.
      const said = [...page.querySelectorAll("main .alert-box :is(strong, [data-detail])")].map(line => line.textContent).join(" ");
      const reason = said || "The node refused this batch.";
      const advice = run === "dry" ? "Nothing was changed." : "The rows before it were imported. It is safe to import the whole file again.";
      failure = element("div", { class: "alert-box", role: "alert" }, `Stopped at line ${records[first].line}. ${advice} ${reason}`);
    }
    if (!failure) bar.value = Math.min(first + size, records.length);
  }
  if (results) {
    document.getElementById("import-results").replaceChildren(...results.childNodes);
    document.getElementById("import-mapping").replaceWith(mapping);
  }
  results = document.getElementById("import-results");
  const confirm = results.querySelector("#import-confirm");
  if (failure) confirm?.remove();
  if (failure) document.getElementById("import-problem").append(failure);
  bar.hidden = true;
  prepareSaving(results);
  window.scrollTo(0, 0);
};

document.addEventListener("submit", async event => {
  const form = event.target, size = Number(form.dataset.part);
  const records = size ? csvRecords(form.elements.csv.value.trimEnd()) : [];
  if (!size || records.length <= size) return;
  event.preventDefault();
  if (form.dataset.sending) return;
  // The margin is for the columns that a preview adds to its form.
  if (String(new URLSearchParams(new FormData(form))).length + 65536 > form.dataset.sizeLimit) {
    form.elements.csv.setCustomValidity("This file is too large for the console. Split it, or use the command line.");
    return form.reportValidity();
  }
  form.dataset.sending = "yes";
  // Ten batches are enough to show progress.
  try { await sendInBatches(form, event.submitter?.value ?? "dry", records, Math.max(size, Math.ceil(records.length / 10))); } finally { delete form.dataset.sending; }
}, true);

// A preview is only good for the data that was previewed.
for (const type of ["input", "change"]) {
  document.addEventListener(type, event => {
    if (event.target.form?.id !== "import-form") return;
    document.getElementById("import-confirm")?.remove();
    if (event.target.type === "file") document.getElementById("import-mapping").replaceChildren();
  });
}
