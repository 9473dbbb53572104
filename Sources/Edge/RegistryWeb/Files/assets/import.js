// The import pages: a chosen file is uploaded as it is, and a preview is confirmed only as it is shown.
"use strict";
(() => {
  const form = document.getElementById("import-form");
  if (!form) return;
  const outdate = () => document.getElementById("import-confirm")?.replaceWith(element("p", { class: "warn-text mt-2 mb-0" }, "You changed a choice. Update the preview before you import."));
  for (const type of ["input", "change"]) form.addEventListener(type, outdate);
  const menu = form.elements.encoding;
  if (menu) {
    menu.append(...Object.entries(encodings).map(([value, words]) => element("option", { value }, words)));
    menu.value = menu.dataset.chosen;
  }

  const area = document.getElementById("import-drop"), input = area?.querySelector("input"), bar = document.getElementById("import-progress");
  if (!area) return;
  input.parentElement.hidden = false;
  const choose = () => { document.getElementById("import-paste").hidden = form.elements.csv.disabled = input.files.length > 0; };
  input.addEventListener("change", choose);
  for (const name of ["dragover", "dragenter"]) area.addEventListener(name, event => { event.preventDefault(); area.classList.add("over"); });
  area.addEventListener("dragleave", () => area.classList.remove("over"));
  area.addEventListener("drop", event => {
    event.preventDefault();
    area.classList.remove("over");
    input.files = event.dataTransfer.files;
    choose();
  });
  choose();

  const fail = text => {
    bar.hidden = true;
    document.getElementById("import-problem").replaceChildren(element("div", { class: "alert-box", role: "alert" }, text));
    window.scrollTo(0, 0);
  };
  document.addEventListener("submit", event => {
    const [file] = input.files;
    if (event.target !== form || !file) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!bar.hidden) return;
    if (file.size > form.dataset.fileLimit) return fail("This file is larger than 1 GB. Split it into smaller files.");
    const values = new URLSearchParams(new FormData(form)), upload = new XMLHttpRequest();
    values.delete("token");
    if (!values.get("name")) values.set("name", file.name);
    upload.open("POST", "/import/upload?" + values);
    upload.setRequestHeader("E164-Form-Token", form.elements.token.value);
    upload.responseType = "document";
    upload.upload.addEventListener("progress", progress => { bar.value = progress.loaded / file.size; });
    upload.addEventListener("loadend", () => {
      bar.hidden = true;
      if (upload.status === 201) return location.assign(upload.getResponseHeader("Location"));
      const said = [...upload.response?.querySelectorAll(".error-page :is(h1, h1 + p:not(.muted))") ?? []].map(line => line.textContent).join(" ");
      fail(said || "The upload failed, and nothing was changed. Try again.");
    });
    Object.assign(bar, { hidden: false, value: 0 });
    upload.send(file);
  }, true);
})();
