// Carries the PIN of the checklist's number from the subscriber's page to the gaining carrier's preview, in this tab only.
"use strict";
document.addEventListener("DOMContentLoaded", () => {
  if (!document.querySelector("#demo-bar[data-step=port]")) return;
  const [, number] = decodeURIComponent(location.pathname).match(/^\/numbers\/(.*)\/pin$/) ?? [];
  const secret = document.getElementById("secret"), form = document.getElementById("port-form");
  if (number && secret) sessionStorage.setItem("demo PIN " + number, secret.textContent);
  if (!form || !location.search) return;
  form.elements.pin.value = sessionStorage.getItem("demo PIN " + form.elements.csv.value) ?? "";
  // The Back button must not lead forward again.
  if (form.elements.pin.value && performance.getEntriesByType("navigation")[0]?.type === "navigate") form.requestSubmit();
});
