// Package lessontest holds a moment of a history to what was so when it was written down.
//
// Only tests import it. `highwater export -as test` writes them.
package lessontest
