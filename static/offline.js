// Has the site kept for times without a network, and offers its next version when there is one.
//
// Loaded once a page stands and has rested. Nothing here may disturb it: without https, in a private window, where workers
// are blocked or there is no room, the site works as if this file did not exist.

const REST_MS = 10_000; // a reader who stays so long may come back
const LATER = "faultline.later"; // in the tab's own storage: "Later" holds until the tab is closed

/** Registers the service worker of the site at `root`, an address relative to the page. */
export async function keepSite(root) {
  const workers = navigator.serviceWorker;
  // A page that names an absolute root knows it from the worker, or only believes it.
  if (!root.startsWith(".") && !workers?.controller) return;
  // The copy is over a megabyte that nobody asked for: not where data is saved, and not while a page still loads.
  if (!workers || (navigator.connection?.saveData && !workers.controller)) return;
  const site = new URL(root, document.baseURI);
  if (!workers.controller) await rested();
  watch(await workers.register(new URL("sw.js", site)));
  // Who comes back gets the rest, again in a quiet moment.
  if (!workers.controller || navigator.connection?.saveData) return;
  await rested();
  workers.controller?.postMessage({ faultline: 1, type: "keep the rest" });
}

/** "Store in this browser": stores the whole site now, and says beside the button when that is done. */
export default async function keepAll(button) {
  const said = button.parentElement.querySelector("[data-announce]");
  const workers = navigator.serviceWorker;
  if (!workers) throw new Error("this browser keeps no copy of a site here. It does so over https, outside private windows");
  button.disabled = true;
  said.textContent = "Storing the site …";
  try {
    const registration = await workers.register(new URL("sw.js", new URL(document.documentElement.dataset.root, document.baseURI)));
    const worker = registration.active ?? registration.waiting ?? registration.installing;
    // A worker that cannot store its first files is discarded, and never answers.
    const isWhole = worker && (await Promise.race([keepRest(worker), reaches(worker, "redundant").then(() => false)]));
    if (!isWhole) throw new Error("not all files arrived. Try again with a good connection");
    said.textContent = "Done. Every lab, text and card works here without a network.";
  } catch (error) {
    said.textContent = "";
    throw error;
  } finally {
    button.disabled = false;
  }
}

/** Asks a worker, once it is active, to store what a first visit leaves out. Returns whether it has all of it. */
async function keepRest(worker) {
  await reaches(worker, "activated");
  const { port1, port2 } = new MessageChannel();
  const answer = new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
  worker.postMessage({ faultline: 1, type: "keep the rest" }, [port2]);
  return (await answer).isWhole;
}

/** Waits until a worker is in this state. */
async function reaches(worker, state) {
  while (worker.state !== state) await new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));
}

/** Waits until the page has stood for a while, is looked at, and the browser has nothing else to do. */
async function rested() {
  await new Promise((resolve) => setTimeout(resolve, REST_MS));
  while (document.hidden) await new Promise((resolve) => addEventListener("visibilitychange", resolve, { once: true }));
  await new Promise((resolve) => (globalThis.requestIdleCallback ?? setTimeout)(resolve));
}

function watch(registration) {
  const workers = navigator.serviceWorker;
  const hadWorker = Boolean(workers.controller);
  let isWanted = false;
  const use = (worker) => {
    isWanted = true;
    worker.postMessage({ faultline: 1, type: "use" });
  };
  const offer = (worker) => {
    // The first worker of all replaces nothing.
    if (worker?.state === "installed" && workers.controller && !isPutOff()) {
      show("A new version of Faultline is ready.", "Use it", () => use(worker));
    }
  };
  const follow = (worker) => worker?.addEventListener("statechange", () => offer(worker));
  offer(registration.waiting);
  follow(registration.installing);
  registration.addEventListener("updatefound", () => follow(registration.installing));
  workers.addEventListener("controllerchange", async () => {
    if (isWanted || (await isIncomplete())) return location.reload();
    // Asked for in another tab. This page goes on with what it has, and nothing is taken from it unasked.
    if (hadWorker) show("Faultline was updated in another tab.", "Reload", () => location.reload());
  });
}

/** Whether a part of the page could not be had, which it says a moment later. */
async function isIncomplete() {
  await new Promise((resolve) => setTimeout(resolve, 500));
  return document.querySelector("[data-missing]") !== null;
}

function isPutOff() {
  try {
    return sessionStorage.getItem(LATER) !== null;
  } catch {
    return false;
  }
}

function putOff() {
  try {
    sessionStorage.setItem(LATER, "1");
  } catch {
    // It will be offered again.
  }
}

/** One quiet line above the page; a later one takes the place of an earlier one. */
function show(text, action, onAction) {
  document.getElementById("update")?.remove();
  const note = document.createElement("p");
  note.id = "update";
  note.setAttribute("role", "status");
  document.body.prepend(note);
  const button = (label, onClick) => {
    const made = document.createElement("button");
    made.type = "button";
    made.textContent = label;
    made.addEventListener("click", onClick);
    return made;
  };
  const act = button(action, () => {
    act.disabled = true;
    onAction();
  });
  const later = button("Later", () => {
    putOff();
    note.remove();
  });
  // A moment later: what stands in a status from its beginning is not read out.
  const buttons = document.createElement("span"); // that stay together
  buttons.append(act, " ", later);
  setTimeout(() => note.append(`${text} `, buttons));
}
