// Whether the simulator may be downloaded before the reader asks for it.

/** A connection is slow below 1 Mbit/s, which is so many bytes in a millisecond. */
const slowRate = 125;
/** A rate means little until data has been arriving for so many milliseconds. */
const leastMeasured = 300;

/**
 * Downloads that overlap share the connection, and the wait for a first byte says nothing of its rate.
 * @param {PerformanceResourceTiming[]} downloads
 */
function areSlow(downloads) {
  let [bytes, time, end] = [0, 0, 0];
  for (const download of downloads.sort((a, b) => a.responseStart - b.responseStart)) {
    bytes += download.transferSize;
    time += Math.max(download.responseEnd - Math.max(download.responseStart, end), 0);
    end = Math.max(end, download.responseEnd);
  }
  return time >= leastMeasured && bytes / time < slowRate;
}

/**
 * Not every browser tells its connection, so the page's own downloads count too.
 * @param {{navigator: object, performance: Performance}} browser
 */
export function savesData({ navigator, performance }) {
  const { saveData = false, effectiveType = "" } = Reflect.get(navigator, "connection") ?? {};
  const entries = /** @type {PerformanceResourceTiming[]} */ ([
    ...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]);
  return saveData || /[23]g$/.test(effectiveType) ||
    areSlow(entries.filter((entry) => entry.transferSize > 0 && entry.responseEnd > 0));
}
