// Package observe cuts the steps of a trace into happenings, while the simulator plays them again.
// The simulator marks where each begins and ends, and sim/trace hands them to its caller.
package observe
