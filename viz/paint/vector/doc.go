// Package vector turns frames into SVG shapes, and writes the changes from one frame to the next.
//
// The changes are a JSON array of edits, which walk through the previous frame's shapes in order:
//
//	3                 keep three shapes
//	-2                remove two
//	{"x":4,"t":"hi"}  change fields of the next one
//	{"k":"rect",…}    insert a shape of that kind; fields that it leaves out are zero or empty
//
// The shapes after the last edit are kept. The first frame changes an empty picture. The kinds are
// "svg" (it clips the shapes up to the next "svg"; the first one is the whole picture), "rect",
// "path" and "text". Shape lists the fields. web/js/shapes.js applies the changes, whether they
// come from a running simulator or from a recording.
package vector
