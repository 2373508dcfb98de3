// The door for figures that an earlier release has published. It turns a recording or an element
// into today's form when that is loaded, so no other module knows a version. They cannot wait for
// book/migrate, which comes with the simulator.
//
// To add a migration, write a function that leaves today's form as it is, and call it below. Keep a
// post of the last release with the old form in tests/testdata/released.

/** @typedef {import("./recorded.js").Take} Take */

const formatVersion = 1;

/**
 * A machine's solution was once recorded too. Such a take now ends before its first move.
 * @param {Take} take
 */
function dropSolution({ moments, stops }) {
  const moved = moments.findIndex(({ offer }) => offer?.machine?.game?.tour);
  if (moved > 0) stops[stops.length - 1].frame = moments[moved - 1].frame;
}

/**
 * A take once did not say that it waits for its control. It does if its first decision has no move.
 * @param {Take} take
 */
function markAwaitedControl({ control, moments, stops }) {
  const decision = stops.find(({ waits }) => waits);
  if (!decision || !control?.handle) return;
  const moment = moments.findLast(({ frame }) => frame <= decision.frame);
  if (!moment?.offer?.moves?.length) control.handle.awaited = true;
}

/**
 * @template {{version: number} & Partial<Take>} Recording a take, a control's stills or a clip
 * @param {Recording} recording it is changed in place
 * @returns {Recording | null} null if a later release has made it
 */
export function migrateRecording(recording) {
  if (recording.version !== formatVersion) return null;
  if (!recording.moments) return recording;
  const take = /** @type {Take} */ (recording);
  dropSolution(take);
  markAwaitedControl(take);
  return recording;
}

/**
 * The still of a figure with a question was once drawn at that question, and another one for paper.
 * The attribute `still` says that an image is not the figure's own last picture.
 * @param {Element} figure
 */
export function migrateElement(figure) {
  if (figure.hasAttribute("printed")) figure.toggleAttribute("still", true);
}
