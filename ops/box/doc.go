// Package box answers whatever a reader types or pastes: it tells what a text is, hands it to the
// reader of that kind, and returns one shape of answer for the page and the desktop app. Pasted
// text stays in memory; a link has only modelled values and the names of other settings.
package box
