// Package stepview draws "Step by step" around the picture of any screen: a message's card and its
// route, a decision's test, the words, and the conversation as a sequence diagram. It knows the
// picture only by its named groups, and the turns only by their words.
package stepview
