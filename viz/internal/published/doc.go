// Package published keeps the commands and stop names of the lessons of past releases.
//
// Links of versions 1 and 2 store a whole history without saying which commands came from the
// lesson, and they name moments by step number. Once a lesson is edited, such a link can only be
// understood against the lesson it was made from. Later links describe themselves, but an
// experiment finds the names of its stops only here, once its lesson has other commands.
package published
