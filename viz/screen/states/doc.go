// Package states draws a mirror's states: the resting ones with their commands, all nine, and the
// steps of a stop.
package states
