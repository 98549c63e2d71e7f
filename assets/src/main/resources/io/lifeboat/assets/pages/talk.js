"use strict";
const page = document.documentElement;
const slides = [...document.querySelectorAll("section")];
let place = 0;
let motion = null;

// A browser plays an animated picture once for each address, so each showing gets a new one.
function loadMotion(slide, whenLoaded) {
  const bytes = Uint8Array.from(atob(slide.dataset.motion), (each) => each.charCodeAt(0));
  const image = new Image();
  image.className = "motion";
  image.alt = "";
  image.onload = image.onerror = (event) => {
    URL.revokeObjectURL(image.src);
    if (motion === image) whenLoaded(event.type === "load" ? image : null);
  };
  image.src = URL.createObjectURL(new Blob([bytes], { type: "image/png" }));
  return image;
}

function reveal(image) {
  document.querySelectorAll(".motion").forEach((old) => old.remove());
  if (image) slides[place].querySelector(".still").after(image);
  slides.forEach((slide, number) => slide.classList.toggle("shown", number === place));
}

// The slide before stays until the motion is ready, because the still shows how the part ends.
function show(number, moves) {
  place = Math.max(0, Math.min(slides.length - 1, number));
  motion = moves && slides[place].dataset.motion ? loadMotion(slides[place], reveal) : null;
  if (!motion) reveal(null);
  if (location.hash !== "#" + place) location.replace("#" + place);
}

function step(by) {
  if (page.classList.contains("black")) page.classList.remove("black");
  else show(place + by, by > 0);
}

function placeInAddress() {
  return parseInt(location.hash.slice(1), 10) || 0;
}

function toggleFullScreen() {
  if (document.fullscreenElement) document.exitFullscreen();
  else page.requestFullscreen?.();
}

const keys = new Map();
const bind = (names, action) => names.forEach((name) => keys.set(name, action));
bind(["pagedown", "arrowright", "arrowdown", " "], () => step(1));
bind(["pageup", "arrowleft", "arrowup"], () => step(-1));
bind(["home"], () => show(0, false));
bind(["end"], () => show(slides.length - 1, false));
bind(["r"], () => show(place, true));
bind(["b", "."], () => page.classList.toggle("black"));
// A clicker's start button sends F5, which would load the file again.
bind(["f", "f5"], toggleFullScreen);

addEventListener("keydown", (event) => {
  const action = keys.get(event.key.toLowerCase());
  if (action && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    if (!event.repeat) action();
  }
});
// Selecting a caption ends with a click too.
addEventListener("click", () => getSelection().isCollapsed && step(1));
// The second click of a double click would select a word.
addEventListener("mousedown", (event) => event.detail > 1 && event.preventDefault());
addEventListener("hashchange", () => placeInAddress() !== place && show(placeInAddress(), true));
page.classList.add("slides");
show(placeInAddress(), true);
