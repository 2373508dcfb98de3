package actionstest

import (
	"slices"
	"strings"

	"highwater/sim/world"
	"highwater/viz/app/actions"
)

// Each row is a config, followed by values that a learner may type.
var (
	producerConfigs = []string{
		"acks 0 1 all",
		"enable.idempotence true false",
		"retries 0 3 2147483647",
		"max.in.flight.requests.per.connection 1 5",
		"request.timeout.ms 1000 5000 30000",
		"delivery.timeout.ms 35000 120000",
		"linger.ms 0 5 100",
		"batch.size 0 1024 16384",
		"compression.type none gzip snappy lz4 zstd",
	}
	transactionConfigs = []string{"transaction.timeout.ms 10000 60000 900000"}
)

// Expand returns the entries of a submenu or, for the entry that opens a producer's form, what
// typing some values there does.
func Expand(w *world.World, a actions.Action) (entries []actions.Action) {
	name, isForm := strings.CutPrefix(a.Command, "tune ")
	if !isForm {
		return a.Children
	}
	p, rows := w.Producer(name), producerConfigs
	if p.Client.Config.TransactionalID != "" {
		rows = slices.Concat(rows, transactionConfigs)
	}
	for _, row := range rows {
		key, values, _ := strings.Cut(row, " ")
		current, _ := p.Client.Config.Get(key)
		for value := range strings.FieldsSeq(values) {
			entries = append(entries, actions.Action{Current: value == current,
				Command: actions.Restart(p, actions.Change{Key: key, Value: value})})
		}
	}
	return entries
}
