//go:build js && wasm

// Command finder is the search for schedules as a worker of the page runs it: the core alone, in a
// thread and a memory of its own, which end when the page ends the worker. The page hands it a task
// and hears how far it is.
package main

import (
	"runtime/debug"
	"syscall/js"
	"time"

	"highwater/explain/search"
	"highwater/explain/sweep"
)

// memoryMB is the memory budget of a search, small enough for a phone.
const memoryMB = 256

// tellEvery is the time from one report to the next.
const tellEvery = 200 * time.Millisecond

func main() {
	task := js.Global().Get("task")
	if study := sweep.Named(task.Get("study").String()); study != nil {
		count(study)
		return
	}
	var setup search.Setup
	lines := task.Get("setup")
	for i := range lines.Length() {
		setup = append(setup, lines.Index(i).String())
	}
	// Little is live, so collect rarely. The limit is soft, and WebAssembly memory never shrinks.
	debug.SetGCPercent(1600)
	debug.SetMemoryLimit(memoryMB * 1e6 * 3 / 4)
	faults, _ := search.ParseFaults("stop=1")
	s, err := search.New(setup, search.Options{
		Invariants: []string{task.Get("invariant").String()},
		Faults:     faults, MemoryMB: memoryMB})
	if err != nil {
		panic(err) // the page hears of it as an error of its worker
	}
	told := time.Now()
	for !s.Work(100) {
		if time.Since(told) >= tellEvery {
			told = time.Now()
			tell(s)
		}
	}
	tell(s)
}

// tell posts how far the search is, and what it has found.
func tell(s *search.Search) {
	p := s.Progress()
	var found []any
	for _, text := range s.Story() {
		found = append(found, text)
	}
	news := map[string]any{"worlds": p.States, "lines": p.Steps, "over": p.End != search.Open,
		"found": found}
	if p.End == search.MemoryReached {
		news["stoppedAtMB"] = memoryMB
	}
	js.Global().Call("postMessage", news)
}

// count plays the histories of a study and posts how many have broken.
func count(study *sweep.Study) {
	tally, told := study.NewTally(), time.Now()
	for over := false; !over; {
		over = study.Next(&tally) != nil || tally.Runs == sweep.Enough
		if !over && time.Since(told) < tellEvery {
			continue
		}
		told = time.Now()
		broken, seeds := make([]any, len(tally.Broken)), make([]any, len(tally.Seeds))
		for i := range broken {
			broken[i], seeds[i] = tally.Broken[i], int(tally.Seeds[i])
		}
		js.Global().Call("postMessage", map[string]any{"runs": tally.Runs, "broken": broken,
			"seeds": seeds, "over": over})
	}
}
