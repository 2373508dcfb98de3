package lesson

import (
	"fmt"
	"slices"

	"highwater/explain/interval"
	"highwater/sim/line"
	"highwater/sim/world"
)

// parseTime reads the items of time=, which are nil if the line has none.
func parseTime(ln line.Line) ([]string, error) {
	list, given := ln.Get("time")
	if !given {
		return nil, nil
	}
	_, err := interval.Parse(list.Vals)
	return append([]string{}, list.Vals...), err
}

// followTime keeps the latest time= in force, and requires that its brokers and clients exist.
func (r *runner) followTime(declared []string, w *world.World) error {
	if declared == nil {
		return nil
	}
	r.time = slices.DeleteFunc(declared, func(item string) bool { return item == "none" })
	names, _ := interval.Parse(declared) // parseTime has checked them
	for _, name := range names {
		argument := name.Kind.Argument()
		isNode := argument == interval.BrokerArgument || argument == interval.ClientArgument
		if isNode && name.Of != "" && interval.NodeOf(w, name) == 0 {
			return fmt.Errorf("time=%s: this stop has no broker or client %.40q", name.Kind,
				name.Of)
		}
	}
	return nil
}
