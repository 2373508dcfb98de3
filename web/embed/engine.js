// The types of what moves a bare figure: a recording (recorded.js) or the simulator (simulated.js).

/**
 * @typedef {object} Look
 * @property {number} width in points
 * @property {number} height 0 follows the content
 * @property {string} theme
 * @property {number[] | null} accent red, green and blue, if the page sets it
 * @property {number[] | null} text
 * @property {number[] | null} ground
 *
 * Package viz/bare describes the fields of these.
 * @typedef {number[]} Box left, top, width and height, in shares of the picture
 * @typedef {{label: string, line: string, outcome: string, tone: string}} Position
 * @typedef {{rail: Box, places: number[], form?: "switch" | "buttons" | "arrows",
 *   preview?: string, awaited?: boolean, share?: number}} Handle
 * @typedef {{label: string, positions: Position[], at: number, value?: string, choice: string,
 *   handle?: Handle, byMoves?: boolean, isAwaited?: boolean}} Parameter isAwaited is set while a
 *   recording still shows the value before
 * @typedef {{id: string, title: string, action?: string, beat?: number, waits?: boolean, forks?: boolean,
 *   concludes?: boolean}} Stop
 * @typedef {{line: string, name: string, targets: Box[], grip?: Box, choice?: string,
 *   setting?: boolean, chosen?: boolean, unavailable?: boolean}} Move
 * @typedef {{stop?: number, results?: string[], move?: string, details?: string[]}} Speech
 * @typedef {{second: number, seconds: number, time: string, tour?: string,
 *   hasAccident?: boolean, hasStopBehind?: boolean, hasStopAhead?: boolean, speech?: Speech,
 *   level?: {progress: string, scene?: string}}} Game
 * @typedef {{line: string, state: string, game?: Game}} Machine
 * @typedef {{moves?: Move[], menu?: Move[], machine?: Machine, picture?: string, facts?: string,
 *   timeBar?: Box, hasNoSteps?: boolean,
 *   steps?: {closes?: boolean, escape?: string, isBranch?: boolean}}} Offer
 * @typedef {{label: string, line: string}} Change
 * @typedef {{line: string, cards: {heading: string, sentences: string[], tone?: string}[], verdict: string,
 *   parting: Change, notes?: string[], sandbox?: string}} TryResult
 * @typedef {{suggestions?: Change[], settings?: {name: string, present: string, values: Change[]}[],
 *   faults?: Change[], result?: TryResult, results?: Record<string, TryResult>}} Try only a recording
 *   has results, which are those of the tries that it cannot show
 *
 * @typedef {object} Report
 * @property {string} lesson
 * @property {string} title
 * @property {Stop[]} stops of the range
 * @property {string} still the stop that stands for the figure
 * @property {number} position in stops: 1.5 is halfway from the second to the third
 * @property {string} stop the last one reached
 * @property {number} step
 * @property {string} caption
 * @property {string} link
 * @property {boolean} playing
 * @property {boolean} [own] the reader has run commands
 * @property {boolean} [endless] its clock runs, so it has no range
 * @property {number} [height] of the picture, if the look has none or the reader has opened steps
 * @property {Parameter} [control]
 * @property {Try} [try] once the engine has been asked to offer it
 * @property {Offer} [offer] what the reader can do in the picture
 * @property {{done: boolean, result: string, feedback: string, undoLine: string}} [goal] of its task
 *
 * @typedef {object} Resume where a figure was when its last engine closed
 * @property {string} choice the command that set the parameter, or empty
 * @property {string[]} moves the commands of the reader's moves
 * @property {Report} report from before any steps or try that the reader has opened
 * @property {string[]} steps the commands that lead from there to the step or the try on screen
 *
 * @typedef {object} Listener
 * @property {(report: Report) => void} report
 * @property {(text: string, passing?: boolean) => void} fail passing, if it is worth another try
 * @property {() => void} simulatorDied
 * @property {(text: string, line: string) => void} refuseChoice
 * @property {(text: string) => void} refuseSteps they could not be downloaded
 * @property {() => void} [askStepsAgain] the recording could not open those of the present value
 * @property {() => void} [askForOffers] the recording has nothing for "Try it yourself"
 * @property {(share: number) => void} progress of the simulator's download
 * @property {(message: Record<string, any>) => void} emit
 *
 * @typedef {object} Play
 * @property {boolean} [fromStart] from the end of the range, it starts again anyway
 * @property {boolean} [waits] it pauses at the first decision
 * @property {boolean} [leaves] that is not the one at which it rests
 * @typedef {{stop: string, play?: Play}} From the stop at which a value is shown, and may play on
 *
 * @typedef {object} Cue what a figure shows while one paragraph is being read
 * @property {string} stop at which it comes to rest
 * @property {string} from the stop at which its motion begins, or empty
 * @property {string} choice the command that sets its control, or empty for the author's value
 *
 * @typedef {object} Way how an engine reaches a cue
 * @property {string} choice the command of another value than it has, or empty
 * @property {string} from the stop to which it jumps first, or empty
 * @property {string} to the stop into which it then plays, or empty
 *
 * @typedef {object} Engine
 * @property {SVGElement} svg
 * @property {(look: Look) => void} setLook
 * @property {(how: Play) => void} play
 * @property {(move: Move) => void} move plays its consequence, up to the next decision
 * @property {() => void} pause
 * @property {() => void} next plays up to the next stop. If it is playing, it jumps there and goes on
 * @property {() => void} previous plays a step backwards
 * @property {(position: number) => void} seek
 * @property {(line: string, toOutcome: boolean, from?: From) => void} choose
 * @property {(way: Way) => void} playInto within three seconds, and without a rest on the way
 * @property {(choice: string, report: Report) => void} returnTo a moment that it has reported. The
 *   choice is empty if it still has that value
 * @property {(share: number, toOutcome: boolean) => void} [slide] which only the simulator can
 * @property {(lines: string[]) => void} [drag] likewise; a later call may replace its commands
 * @property {(line: string, ...more: string[]) => void} stepThrough opens the steps, closes them or
 *   follows one of their links. Only the simulator takes more than one command
 * @property {() => void} offerTries makes its reports have the panel "Try it yourself"
 * @property {() => void} close
 */

export {};
