// Package sorting sorts with a function, for the code that runs in the browser.
//
// The sorts of package slices are compiled anew for each type of element, and each copy adds to
// the player's download. This one is shared.
package sorting
