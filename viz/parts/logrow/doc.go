// Package logrow plays one log on an offset axis with the parts of logview: records that arrive
// and leave, watermarks, and the consumers that read it. Every screen takes its cells from
// Row.Cell, so a mark that is added there appears on all of them.
package logrow
