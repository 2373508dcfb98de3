package main

import (
	"runtime"
	"runtime/debug"
)

// Each collection stops the worker, and each value of a handle leaves a whole run behind, so they
// should be rare. But WebAssembly never gives memory back, so the garbage has a budget.
const (
	garbageBudget                 = 64 << 20
	gcPercentLeast, gcPercentMost = 50, 400
)

// paceCollector fits the collector to the heap, now and after every collection.
func paceCollector() {
	percent := gcPercentMost
	debug.SetGCPercent(percent)
	var adjust func(*runtime.MemStats)
	adjust = func(stats *runtime.MemStats) {
		runtime.ReadMemStats(stats)
		live := max(stats.NextGC*100/uint64(100+percent), 1)
		percent = min(max(int(100*garbageBudget/live), gcPercentLeast), gcPercentMost)
		debug.SetGCPercent(percent)
		runtime.SetFinalizer(stats, adjust)
	}
	runtime.SetFinalizer(new(runtime.MemStats), adjust)
}
