// Package stage is one picture of a cluster, to which any mechanism can be added as a layer.
//
//	world ──layers──▶ Model ──Plan──▶ Layout ──Paint──▶ draw.Frame
//
// A Model is plain data, and prints as text. Hosts hold logs, and a log has cells and rows of
// marks: lines, spans, chips, pointers, a cleaner and a table. A mark stands at an offset, or at a
// Place between two of them while it moves. It has an ID, and its words in several lengths.
//
// Plan reads the models of all stops of a scene, and gives a place to every row that one of them
// has. So nothing moves while the scene plays. Paint draws any model of the scene in that layout.
//
// Logs that scroll, as in a game, have no fixed offsets. A Window describes them to Plan, and each
// moment gives the layout its columns. Clients then keep records too, in a Tray.
//
// The package knows no world and no language, and never asks which layer has made a mark. Package
// layers builds the models.
package stage
