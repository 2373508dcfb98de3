// Package game plays machines. For returns the Machine of a run, which is of one of three kinds.
//
// In a machine with cards, the reader's moves are a script, which each world follows. A rewind, the
// other world, a dare's solution and a shared link are all that one thing: a script, a world and a
// time, which the package puts under the playhead. A machine without cards gives its moves to its
// Host as commands. A level is built on the machine with cards: the reader sets its dials, and the
// script is an accident that the lesson file stores, unless the reader makes the moves.
package game
