package lesson

import (
	"fmt"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// keyValue is the value that a consumer's table has for a key, or none.
func keyValue(table *world.Reading, key string) (value, error) {
	for _, row := range table.Rows {
		if row.Key == key && row.Value == "" {
			return value{name: `""`, text: true}, nil
		} else if row.Key == key {
			return value{name: row.Value, text: true}, nil
		}
	}
	if table.Keys > int64(len(table.Rows)) {
		return value{}, fmt.Errorf("key %.40q: a table is known only up to %d keys", key,
			world.RowsMax)
	}
	return value{none: true, text: true}, nil
}

// tableFact tells what a member with keep=table holds, if there is such a fact.
func tableFact(w *world.World, m *world.Member, what string) (v value, ok bool, err error) {
	key, isValue := strings.CutPrefix(what, "table.value.")
	if m == nil || !m.Table.IsKept || !isValue && what != "table.revived" {
		return v, false, nil
	}
	for _, row := range m.Table.Rows {
		if isValue && row.Key == key {
			return recordValue([]byte(row.Value)), true, nil
		}
	}
	switch {
	case m.Table.IsPartial:
		return v, true, fmt.Errorf("%s: a table is known only up to %d keys", m.Name, world.RowsMax)
	case isValue:
		return recordValue(nil), true, nil
	}
	return countKeys(w.RevivedIn(m)), true, nil
}

// replicaKeyFact is value.KEY, which a new read_committed consumer of a log would end up with, or
// copies.KEY, the number of the key's records in it.
func replicaKeyFact(l *log.Log, what string) (v value, ok bool, err error) {
	switch kind, key, _ := strings.Cut(what, "."); {
	case key == "":
		return v, false, nil
	case kind == "value":
		table := world.Read(l, true)
		v, err = keyValue(&table, key)
		return v, true, err
	case kind == "copies":
		v.n, err = countKey(l, key)
		return v, true, err
	}
	return v, false, nil
}

func countKey(l *log.Log, key string) (count int64, err error) {
	err = eachKeyed(l, func(r record.Record) {
		if string(r.Key) == key {
			count++
		}
	})
	return count, err
}
