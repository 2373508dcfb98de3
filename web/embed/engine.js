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
 * @typedef {{label: string, line: string, outcome: string, tone: string}} Position
 * @typedef {{rail: number[], places: number[], form?: "switch" | "buttons" | "arrows",
 *   preview?: string}} Handle where the picture draws the control, in shares
 * @typedef {{label: string, positions: Position[], at: number, handle?: Handle}} Parameter
 * @typedef {{id: string, title: string, beat?: number}} Stop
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
 * @property {number} [height] of the picture, if the look has none
 * @property {Parameter} [control]
 * @property {{done: boolean, result: string, feedback: string, undoLine: string}} [goal] of its task
 *
 * @typedef {object} Resume where a figure was when its last engine closed
 * @property {string} choice the command that set the parameter, or empty
 * @property {string[]} moves the commands of the reader's moves
 * @property {Report} report
 *
 * @typedef {object} Listener
 * @property {(report: Report) => void} report
 * @property {(text: string, passing?: boolean) => void} fail passing, if it is worth another try
 * @property {(text: string, line: string) => void} refuseChoice
 * @property {(share: number) => void} progress of the simulator's download
 * @property {(message: Record<string, any>) => void} emit
 *
 * @typedef {object} Engine
 * @property {SVGElement} svg
 * @property {(look: Look) => void} setLook
 * @property {(fromStart: boolean) => void} play from the end of the range, it starts again anyway
 * @property {() => void} pause
 * @property {() => void} next plays up to the next stop
 * @property {(position: number) => void} seek
 * @property {(line: string) => void} choose a value of the parameter
 * @property {() => void} close
 */

export {};
