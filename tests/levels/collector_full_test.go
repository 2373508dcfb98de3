//go:build full

package levels

import "runtime/debug"

// A search allocates much and keeps little, so these tests collect as rarely as highwater find.
func init() {
	const gcPercent, heapWanted = 1600, 2 << 30
	debug.SetGCPercent(gcPercent)
	debug.SetMemoryLimit(heapWanted)
}
