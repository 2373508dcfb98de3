// Package repair finds the faults of a running cluster that commands can end, and those commands.
// It reads only the present world, so a repair is offered for exactly as long as it applies.
package repair
