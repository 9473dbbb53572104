// Replays the sequence diagram, one message at a time.
"use strict";
document.addEventListener("DOMContentLoaded", () => {
  const play = document.getElementById("play");
  if (!play) return;
  const messages = [...document.querySelectorAll("#sequence .message")];
  let timers = [];
  play.hidden = false;
  play.addEventListener("click", () => {
    timers.forEach(clearTimeout);
    for (const message of messages) message.classList.add("invisible");
    timers = messages.map((message, index) => setTimeout(() => message.classList.remove("invisible"), 400 * (index + 1)));
  });
});
