// Sets the chosen theme before the first paint, so that the page does not flash. Classic and synchronous
// on purpose. No choice means: as the system does. Storage may be blocked, which throws.
//
// In another site's page (`?embed=1`) the host chooses, nothing is kept unless it allows that (`store=1`), and frame.js
// does the rest: classic, too, so that it can say what is wrong even where modules are not allowed to load.
{
  const root = document.documentElement.dataset;
  const asked = new URLSearchParams(location.search.replace(/&(amp;)+/g, "&"));
  let theme;
  if (asked.getAll("embed").includes("1")) {
    root.embed = "";
    theme = asked.get("theme");
    if (asked.get("store") !== "1") {
      const get = () => {
        throw new DOMException("an embedded page keeps nothing", "SecurityError");
      };
      Object.defineProperty(window, "localStorage", { get });
    }
    const script = document.createElement("script");
    script.src = new URL("./frame.js", document.currentScript.src);
    document.head.append(script);
  } else {
    try {
      theme = localStorage.getItem("faultline.theme");
    } catch {
      // The system's theme it is.
    }
  }
  // The prerendered page is not the one that a link to a lecturer's own material, or to an exercise, opens.
  if (/[?&]edit=|\/solve\/[a-z-]+\/\?|(#|%23)(story|deck|course)(=|%3D)/i.test(location.href)) root.own = "";
  if (/^(light|dark|projector)$/.test(theme)) root.theme = theme;
  // If this small file was slow to arrive, the fonts would delay the app. boot.js loads them afterwards.
  // On a 404 page, this file can arrive after the app has started.
  if (!root.app && performance.getEntriesByName(document.currentScript.src)[0]?.duration > 120) root.fonts = "deferred";
  // Otherwise they would be requested only after a first layout with the system's fonts.
  else for (const font of document.fonts) if (font.style === "normal") font.load().catch(() => {});
}
