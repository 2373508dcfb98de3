// Package gameplay makes the moves of a machine. A Course follows a Script of moves, whose commands
// depend on the world, and shows any moment of it. The player and the search share it, so that an
// accident plays as it was found. It is as deterministic as the core.
package gameplay
