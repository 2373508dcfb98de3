// Has the browser keep the lessons for a time without a network (keeper.js says how). A figure in an
// article does not, and neither does a site on the reader's own machine: that one needs no network,
// and tomorrow something else may have its address.
const here = ["127.0.0.1", "[::1]", "localhost"];

export const canKeep = () =>
  window.parent === window && !!navigator.serviceWorker && !here.includes(location.hostname);

export function keep(root, player, gzip) {
  if (!canKeep()) return;
  const query = player ? `?player=${player}${gzip ? "&gz" : ""}` : "";
  navigator.serviceWorker.register(`${root}keeper.js${query}`).catch(() => {
    // The reader's browser keeps nothing: the lesson goes on as it is.
  });
}
