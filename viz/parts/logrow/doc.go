// Package logrow plays one log on an offset axis: records that arrive and leave, watermarks, and
// the consumers that read it. It gives them as cells and marks of the stage, and draws those for
// the screens that place their logs themselves. So a mark that is added to Row.Cell appears
// everywhere.
package logrow
