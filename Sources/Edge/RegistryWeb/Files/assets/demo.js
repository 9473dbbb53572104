// Carries the PIN of the checklist's number from the subscriber's page to the gaining carrier's form, in this tab only.
"use strict";
document.addEventListener("DOMContentLoaded", () => {
  if (!document.querySelector("#demo-bar[data-step=port]")) return;
  const [, number] = decodeURIComponent(location.pathname).match(/^\/numbers\/(.*)\/pin$/) ?? [];
  const secret = document.getElementById("secret"), form = document.getElementById("port-form");
  if (number && secret) sessionStorage.setItem("demo PIN " + number, secret.textContent);
  if (form && location.search) form.elements.pin.value = sessionStorage.getItem("demo PIN " + form.elements.csv.value) ?? "";
});
