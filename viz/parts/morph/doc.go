// Package morph eases one picture into another, whatever their screen. Between two stops the
// subject, the parts and the room can change, and the reader must be able to follow each object.
package morph
