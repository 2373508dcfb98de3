// Package stepview draws "Step by step" on and around the picture of any screen: the messages on
// their wires, the motion of a press, the words, and the conversation as a sequence diagram. It
// knows the picture only by its named groups and declared wires, and the turns only by their words.
//
// view.Input exposes View, so what is added to it is unexported, and is set by functions.
package stepview
