package actions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/core/log"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// write appends an entry that sends records. The writer is nil if no producer can send.
func (m *menu) write(id, label string, writer *world.Producer, p partition, records string) {
	if writer == nil {
		m.disable(m.addLabelled(id, label, ""), "verb-off.no-producer")
		return
	}
	verb := "send"
	if m.Storage && !m.Live {
		verb = "produce"
	}
	m.disable(m.addLabelled(id, label,
		fmt.Sprintf("%s %s %s %s", verb, writer.Client.Name, m.target(p), records)),
		cannotSend(writer))
}

// serial is a number that no earlier record from a menu has had.
func (m *menu) serial() int {
	sent := 0
	for _, p := range m.World.Producers {
		sent += int(p.Sent)
	}
	return 100 + max(sent, m.Sent)
}

func (m *menu) update(key string) string { return fmt.Sprintf("records=(%s=%d)", key, m.serial()) }

func tombstone(key string) string { return "records=(" + key + ")" }

func (m *menu) beginIfNeeded(writer *world.Producer) {
	if writer != nil && transactional(writer) && writer.Client.Txn.State == producer.Ready {
		m.transaction(writer, "begin")
	}
}

// send offers records with new keys.
func (m *menu) send(writer *world.Producer, p partition) {
	m.beginIfNeeded(writer)
	m.write("send", m.Say("menu.send"), writer, p, fmt.Sprintf("key=#%d value=new", m.serial()))
	if m.Storage {
		m.write("produce", m.Say("menu.produce"), writer, p, "count=100 key=new-%d size=5000")
	}
}

// quickSend offers a write by the producer that the user most likely means.
func (m *menu) quickSend() {
	in := m.Cluster
	if in == cluster.All {
		in = writableCluster(m.World)
	}
	if writer := cmp.Or(sender(m.World, in), sender(m.World, m.Cluster)); writer != nil {
		if list := topics(m.World, writer.Cluster); len(list) > 0 {
			m.send(writer, partition{writer.Cluster, list[0].topic, -1})
		}
		m.endTransaction(writer)
	}
}

// writes offers new records, and updates and deletes of recent keys.
func (m *menu) writes(writer *world.Producer, p partition) {
	m.send(writer, p)
	keys := m.recentKeys(p)
	forKeys := func(records func(key string) string) func(*menu) {
		return func(m *menu) {
			for _, k := range keys {
				m.write(k.key, k.key, writer, k.partition, records(k.key))
			}
		}
	}
	m.submenu("write", forKeys(m.update))
	m.submenu("delete", forKeys(tombstone))
}

type storedKey struct {
	key       string
	partition partition
}

// recentKeys lists keys from the last batches of all replicas, which may have diverged.
func (m *menu) recentKeys(p partition) []storedKey {
	const recordsPerReplica = 64
	var keys []storedKey
	for _, r := range cluster.ReplicasIn(m.World, p.cluster) {
		if r.Topic != p.topic || p.number >= 0 && r.Part != p.number {
			continue
		}
		budget := recordsPerReplica
		for i := len(r.Log.Segments) - 1; i >= 0; i-- {
			batches := r.Log.Segments[i].Batches
			for j := len(batches) - 1; j >= 0 && budget > 0; j-- {
				for _, rec := range dataRecords(&batches[j]) {
					budget--
					key := plainKey(rec.Key)
					if key != "" && len(keys) < listMax &&
						!slices.ContainsFunc(keys, func(k storedKey) bool { return k.key == key }) {
						keys = append(keys, storedKey{key, partition{p.cluster, p.topic, r.Part}})
					}
				}
			}
		}
	}
	sorting.Stable(keys, func(a, b storedKey) int { return strings.Compare(a.key, b.key) })
	return keys
}

func keyAt(l *log.Log, offset int64) string {
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			b := &l.Segments[i].Batches[j]
			if offset < b.BaseOffset || offset > b.LastOffset() {
				continue
			}
			for _, r := range dataRecords(b) {
				if r.Offset == offset {
					return plainKey(r.Key)
				}
			}
		}
	}
	return ""
}

// dataRecords returns nothing for a marker or a torn batch, which have no keys to offer.
func dataRecords(b *record.Batch) []record.Record {
	records, err := b.Records()
	if err != nil || b.Control() {
		return nil
	}
	return records
}

// plainKey returns a key that records=(…) can express, or "".
func plainKey(key []byte) string {
	special := func(r rune) bool { return !unicode.IsPrint(r) || strings.ContainsRune("(),= ", r) }
	if len(key) > 64 || !utf8.Valid(key) || strings.ContainsFunc(string(key), special) {
		return ""
	}
	return string(key)
}
