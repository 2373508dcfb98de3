package jstable

import "highwater/ops/layout"

// Object is a value that syscall/js can pass on.
func Object(table layout.Table) map[string]any {
	rows := array(table.Rows, func(row layout.Row) any {
		return map[string]any{"title": row.Title, "configs": row.Configs,
			"topics": Strings(row.Topics),
			"causes": array(row.Causes, func(c layout.Cause) any {
				return map[string]any{"why": c.Why, "cure": c.Cure}
			}),
			"cells": array(row.Cells, func(c layout.Cell) any {
				return map[string]any{"level": string(c.Level), "lines": Strings(c.Lines),
					"culprits": c.Culprits, "link": c.Link}
			})}
	})
	assumptions := array(table.Assumptions, func(a layout.Assumption) any {
		return map[string]any{"text": a.Text, "command": a.Command}
	})
	return map[string]any{"judgement": string(table.Judgement), "verdict": table.Verdict,
		"scope": table.Scope, "assumptions": assumptions,
		"columns": Strings(table.Columns), "rows": rows, "notes": Strings(table.Notes),
		"link": table.Link, "reduced": table.Reduced, "leftOut": table.LeftOut}
}

func array[T any](items []T, convert func(T) any) []any {
	list := make([]any, len(items))
	for i, item := range items {
		list[i] = convert(item)
	}
	return list
}

// Strings is a list that syscall/js can pass on.
func Strings(list []string) []any { return array(list, func(s string) any { return s }) }
