package pastedtopic

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
	"highwater/viz/form"
)

// The kinds of notes besides those of form and kafkaconfig.
const (
	noteMisspelt      = "misspelt"
	noteMalformed     = "malformed"
	noteHidden        = "hidden"
	noteRelated       = "related"
	noteReplication   = "replication"
	noteFlows         = "flows"
	noteEmptyPolicy   = "empty-policy"
	noteSameCluster   = "same-cluster"
	noteNoOverride    = "no-override"
	noteNoFlow        = "no-flow"
	noteNoCheckpoints = "no-checkpoints"
)

// namesMax is how many names a note lists.
const namesMax = 30

// notebook has the names of each kind of note.
type notebook map[string][]string

func (n notebook) add(kind string, names ...string) {
	if len(names) > 0 {
		n[kind] = append(n[kind], names...)
	}
}

func (n notebook) remove(kind string, names ...string) {
	kept := slices.DeleteFunc(slices.Clone(n[kind]),
		func(name string) bool { return slices.Contains(names, name) })
	delete(n, kind)
	n.add(kind, kept...)
}

// flag adds a note that has no names.
func (n notebook) flag(kind string) { n[kind] = nil }

// public lists the notes with only those names that may go into a link.
func (n notebook) public() (notes []form.Note) {
	kept := notebook{}
	for kind, names := range n {
		names = slices.Compact(slices.Sorted(slices.Values(names)))
		count := len(names)
		names = slices.DeleteFunc(names, func(name string) bool { return !isPublic(name) })
		kept.add(kind, names[:min(len(names), namesMax)]...)
		if count == 0 {
			kept.flag(kind)
		} else if len(kept[kind]) < count {
			kept.flag(form.NoteSkipped)
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(kept)) {
		notes = append(notes, form.Note{Kind: kind, Names: kept[kind]})
	}
	return notes
}

// notesOn lists the doubts about a selection.
func notesOn(s kafkaconfig.Selection) notebook {
	n := notebook{}
	n.add(form.NoteUnread, s.Unread...)
	n.add(form.NotePicked, s.Picked...)
	n.add(form.NoteFallbacks, s.Fallbacks...)
	n.add(form.NoteConflict, s.Conflicts...)
	return n
}

// Stated reads the named fields of a form that has no rules of its own.
func Stated(text *kafkaconfig.Text, names []string, values form.Values) form.Paste {
	s := text.Select(names)
	return screened(s.Entries, notesOn(s), values)
}

// screened returns a paste that the values take and a link may hold: a refused entry becomes a
// note, and a name that may be private is left out.
func screened(entries []forecast.Entry, n notebook, values form.Values) form.Paste {
	var p form.Paste
	for _, e := range entries {
		if _, err := values.With([]forecast.Entry{e}); err != nil {
			n.add(form.NoteUnread, e.Name)
		} else {
			p.Entries = append(p.Entries, e)
		}
	}
	for _, kind := range []string{form.NotePicked, form.NoteFallbacks,
		kafkaconfig.NoteConverted} {
		n.remove(kind, n[form.NoteUnread]...)
	}
	p.Notes = n.public()
	return p
}

var nameWord = regexp.MustCompile(`[A-Z]+[^A-Z._-]*|[^A-Z._-]+`)

// hostEnding matches a host whose name happens to consist of the words of settings.
var hostEnding = regexp.MustCompile(`(?i)(^|[.-])(internal|local|io|kafka|broker|zookeeper)$`)

// isPublic reports whether a name consists of the words of Kafka's settings. Its shape proves
// nothing: a host or a wrapped password can look like a setting.
func isPublic(name string) bool {
	words := nameWord.FindAllString(name, -1)
	if hostEnding.MatchString(name) {
		return false
	}
	return len(words) > 0 && !slices.ContainsFunc(words, func(word string) bool {
		return !slices.Contains(settingWords, strings.ToLower(word))
	})
}

var settingWords = strings.Fields(`
abort ack acks acl acls adaptive admin advertised after age algorithm alias allow alter api
append assignment attempts auth authentication authorizer auto availability background backoff
balance batch before blacklist block bootstrap broker buffer buffering bytes cache callback
certificate certificates chain check checkpoint checkpoints cipher class classes cleanable
cleaner cleanup client cluster clusters codec commit compaction compression config configs
connect connection connections connector consumer controlled controller converter coordinator
copy count create creation credentials data dedicated dedupe default delay delete delivery
deserializer difference dir dirs dirty disable dns downconversion election emit enable enabled
endpoint errors exactly exclude expiration factor fetch fetchers file filter flight flush
follower format group groups gzip handler header heartbeat heartbeats host hour hours id
idempotence identification idle ignore imbalance in include index info initial instance insync
inter interceptor internal interval io isolation isr jaas jitter jmx kafka kbytes kerberos key
keymanager keys keystore lag leader level linger list listener listeners load local location log
log4j login loglevel lookup lz4 manager map max mechanism mechanisms memory message messages
metadata metric metrics min mins minutes mode ms name names network node num oauthbearer offset
offsets on once override partition partitioner partitioning partitions password pattern per
percentage policy poll port preallocate prefix principal process producer properties protocol
protocols provider providers purgatory purge queue queued quorum quota rack ratio rebalance
receive reconnect recording records recovery refresh registry remote replica replicas
replication reporters request requests required reset resources rest retention retries retry
roles roll sample samples sasl scheduler schema schemas second seconds security segment send
separator serializer server servers service session setup shutdown size socket source spring ssl
state status storage strategy suites support sync syncs system target tasks threads throttled
time timeout timestamp tls token topic topics transaction transactional transforms trustmanager
truststore type unclean url user username value version voters wait whitelist window zookeeper
zstd`)
