package lesson

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/coordinate"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/line"
	"highwater/sim/outage"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/text/brokerids"
)

// value is a fact: a number, a moment or span of time, or a name that Kafka gives.
type value struct {
	n    int64
	name string
	time bool
	none bool
	text bool // name is a record's value
	age  bool // a text tells it in whole minutes, once it is long
	days bool // likewise in whole days

	keys []world.DamagedRecord // those that n counts, if it counts keys
}

// String prints the value as lines write it.
func (v value) String() string {
	switch {
	case v.none:
		return "none"
	case v.name != "":
		return v.name
	case v.time:
		return api.Span(v.n).String()
	default:
		return strconv.FormatInt(v.n, 10)
	}
}

// words prints the value as a text in a language says it.
func (v value) words(lang string) string {
	switch {
	case v.none:
		return "—"
	case v.text:
		return markupEscapes.Replace(v.name)
	case v.name != "":
		return v.name
	case v.days && api.Span(v.n) >= 2*api.Day:
		return amount.Duration(amount.Lang(lang), (api.Span(v.n) / api.Day * api.Day).MS())
	case v.age && api.Span(v.n) >= 10*api.Minute:
		return amount.Duration(amount.Lang(lang), (api.Span(v.n) / api.Minute * api.Minute).MS())
	case v.time:
		return amount.Duration(amount.Lang(lang), api.Span(v.n).MS())
	default:
		return amount.Number(v.n)
	}
}

// markupEscapes keeps a record's value from being read as code or emphasis.
var markupEscapes = strings.NewReplacer("`", "\\`", "*", `\*`)

// digits puts thin spaces between the groups of three that a text writes as 1 048 576, and keeps a
// short unit on the line of its number: 30 s, 100 мс. What stands in `code` stays as it is.
func digits(text string) string {
	var b strings.Builder
	code := false
	for i := 0; i < len(text); i++ {
		code = code != (text[i] == '`')
		if text[i] != ' ' || code || !isDigit(text, i-1) {
			b.WriteByte(text[i])
			continue
		}
		switch three := isDigit(text, i+1) && isDigit(text, i+2) && isDigit(text, i+3); {
		case three && !isDigit(text, i+4):
			b.WriteString(amount.Thin)
		case isUnit(text[i+1:]):
			b.WriteString(amount.NBSP)
		default:
			b.WriteByte(' ')
		}
	}
	return b.String()
}

var units = []string{"ms", "s", "min", "h", "d", "B", "kB", "KB", "MB", "GB", "TB", "KiB", "MiB",
	"GiB", "мс", "с", "мин", "ч", "дн", "сут", "Б", "кБ", "КБ", "МБ", "ГБ", "ТБ",
	"КиБ", "МиБ", "ГиБ"}

// isUnit tells whether a text begins with a unit of time or size.
func isUnit(text string) bool {
	if end := strings.IndexFunc(text, func(r rune) bool { return !unicode.IsLetter(r) }); end >= 0 {
		text = text[:end]
	}
	return slices.Contains(units, text)
}

func isDigit(s string, i int) bool { return i >= 0 && i < len(s) && s[i] >= '0' && s[i] <= '9' }

const literalBrace = "write {{ for a literal {"

// facts replaces {name} in a text by the fact of that name, in the words of the language.
func facts(w *world.World, run outage.Source, text, lang string) (string, error) {
	var b strings.Builder
	for {
		before, after, ok := strings.Cut(text, "{")
		b.WriteString(before)
		if !ok {
			return digits(b.String()), nil
		}
		if text, ok = strings.CutPrefix(after, "{"); ok {
			b.WriteByte('{')
			continue
		}
		name, rest, ok := strings.Cut(after, "}")
		if !ok {
			return "", fmt.Errorf("{%.20s: } is missing; %s", after, literalBrace)
		}
		name, brokers := brokerids.CutFact(name)
		v, err := find(w, run, name)
		if err != nil && (!strings.Contains(name, ".") || strings.ContainsAny(name, "\":, ")) {
			err = fmt.Errorf("%w; %s", err, literalBrace)
		}
		if err != nil {
			return "", err
		}
		b.WriteString(brokers.Numbers(v.words(lang)))
		text = rest
	}
}

// withFacts fills in the facts of a text in both languages.
func withFacts(w *world.World, run outage.Source, text Say) (Say, error) {
	ru, errRU := facts(w, run, text.RU, "ru")
	en, errEN := facts(w, run, text.EN, "en")
	return Say{ru, en}, cmp.Or(errRU, errEN)
}

// Fact returns something that is so in the world, by its name:
//
//	clock                         time since the beginning
//	b1.leo                        of the first partition on broker 1; also hw, lso, start, size,
//	                              segments, active, deleted, cleaned, batches, records, local
//	b1/events-1.leo               the same of another partition
//	b1.file.206                   size of the segment with that base
//	b1.batch.412                  size of the batch that holds that offset; b1.written.412 when
//	                              it was written, b1.horizon.412 its delete horizon
//	c1.records                    of a consumer's last reading; also keys, tombstones, next,
//	                              remote
//	p1.acked                      of a producer; also sent, failed, pid, epoch, and the number of
//	                              batches on the wire and in the queue
//	mm.copy.g                     the offset at which group g goes on in the copy that MirrorMaker
//	                              mm makes; mm.source.g where it stands at the source, mm.again.g
//	                              how many records it gets twice
//	b1.isr                        in-sync replicas of the partition, as the controller knows them
//	b1.mcco                       how far its log is clean where replicas agree on compaction;
//	                              also mxfo, mtro, mxro, and holds: who keeps MTRO down
//	b1.epoch                      leader epoch of the partition, as the controller knows it
//	2b1.state                     what a copy of another cluster's partition is doing; also what
//	                              copyFacts has
func Fact(w *world.World, name string) (string, error) {
	v, err := find(w, nil, name)
	return v.String(), err
}

// dottedReplica matches a fact about a replica whose topic has a dot: 2b1/A.orders-0.size.
var dottedReplica = regexp.MustCompile(`^([^./]+/.+?-\d+)\.(.*)$`)

// cutFact divides the name of a fact into its subject and the rest.
func cutFact(name string) (who, what string, ok bool) {
	if !strings.Contains(name, "/") { // a game asks at every tick, and the pattern is slow
		return strings.Cut(name, ".")
	}
	if parts := dottedReplica.FindStringSubmatch(name); parts != nil {
		return parts[1], parts[2], true
	}
	return strings.Cut(name, ".")
}

// find returns a fact about a world or, unless run is nil, about the way there.
func find(w *world.World, run outage.Source, name string) (value, error) {
	switch name {
	case "clock":
		return value{n: int64(w.Now.Since()), time: true}, nil
	case "total.wait":
		return roundedTime(max(w.LongestAck(), api.Second)), nil
	}
	who, what, ok := cutFact(name)
	if !ok {
		return value{}, fmt.Errorf("fact %.40q: expected WHO.WHAT, such as b1.leo or c1.records",
			name)
	}
	if v, ok, err := storageHistoryFact(w, run, name); ok {
		return v, err
	}
	if v, ok := siteFact(w, who, what); ok {
		return v, nil
	}
	if p := w.Producer(who); p != nil {
		return producerFact(w, p, name, what)
	}
	if c := w.Consumer(who); c != nil {
		r := &c.Reading
		if key, ok := strings.CutPrefix(what, "value."); ok {
			return keyValue(r, key)
		}
		return pick(name, what, []named{{"records", r.Records}, {"keys", r.Keys},
			{"tombstones", r.Tombstones}, {"next", r.Next}, {"from", r.From},
			{"remote", r.RemoteBytes}})
	}
	if m := w.Maker(who); m != nil {
		return makerFact(w, m, name, what)
	}
	if run != nil && (who == "mirror" || who == "mirrormaker") {
		return outageFact(run, who, name, what)
	}
	if v, ok, err := tableFact(w, w.Member(who), what); ok {
		return v, err
	}
	if v, ok := ledgerFact(w, w.Member(who), what); ok {
		return v, nil
	}
	if v, ok, err := orderFact(w, who, what); ok {
		return v, err
	}
	if list, state := groupFacts(w, who); state != "" && what == "state" {
		return value{name: state}, nil
	} else if list != nil {
		return pick(name, what, list)
	}
	if run != nil && who == "lookup" {
		return lookupFact(run, name, what)
	}
	if slices.Contains(damageKinds, who) {
		return damageFact(w, who, name, what)
	}
	if tp, ok := partitionNamed(w, who); ok {
		return partitionFact(w, tp, name, what)
	}
	return brokerFact(w, name, who, what)
}

// brokerFact is a fact about a broker, or about one of its replicas.
func brokerFact(w *world.World, name, who, what string) (value, error) {
	if b := brokerNamed(w, who); b != nil && what == "threads" {
		return value{n: int64(len(b.MirrorFetchers()))}, nil
	}
	if b := brokerNamed(w, who); b != nil && what == "up" {
		return value{n: oneIf(b.Up)}, nil
	}
	if b := brokerNamed(w, who); b != nil && what == "slowed" {
		return value{n: int64(b.FetchDelay), time: true}, nil
	}
	r, err := replicaOf(w, who)
	if err != nil {
		return value{}, err
	}
	if v, ok := cleanupFact(w, brokerNamed(w, who).ID, r, what); ok {
		return v, nil
	}
	return replicaFact(&w.Clusters[brokerNamed(w, who).ID.Cluster()], r, name, what)
}

func replicaFact(cluster *world.Cluster, r *broker.Replica, name, what string) (value, error) {
	switch p := cluster.Partition(r.Topic, r.Part); what {
	case "codec":
		return newestCodec(r.Log), nil
	case "leads":
		return value{n: oneIf(cluster.LeaderReplica(r.Topic, r.Part) == r)}, nil
	case "compacted":
		return value{n: oneIf(r.Log.Config.Compact)}, nil
	case "isr":
		return value{n: int64(len(p.ISR))}, nil
	case "epoch":
		return value{n: int64(p.LeaderEpoch)}, nil
	}
	if v, ok := copyFact(cluster, r, what); ok {
		return v, nil
	}
	if v, ok := limitFact(r.Coordinator, what); ok {
		return v, nil
	}
	if v, ok := tombstoneFact(cluster, r, what); ok {
		return v, nil
	}
	if v, ok := compressionFact(r.Log, what); ok {
		return v, nil
	}
	if v, ok, err := replicaKeyFact(r.Log, what); ok {
		return v, err
	}
	return logFact(r.Log, name, what)
}

// limitFact is what a replica knows of how far all are clean; none where they do not ask.
func limitFact(c *coordinate.Coordinator, what string) (v value, ok bool) {
	if c == nil {
		none := coordinate.New(api.TP{}, coordinate.Member{}, coordinate.Config{})
		c = &none
	}
	bounds := map[string]coordinate.Bound{"mcco": c.MCCO, "mxfo": c.MXFO, "mtro": c.MTRO,
		"mxro": c.MXRO}
	if bound, ok := bounds[what]; ok {
		return value{n: int64(bound), none: bound == coordinate.Unset}, true
	}
	return value{n: int64(c.Held.Node.Local()), none: c.Held.Node == 0}, what == "holds"
}

// makerFact is a fact about a group whose offset a MirrorMaker has translated; none before that.
func makerFact(w *world.World, m *world.MirrorMaker, fact, what string) (value, error) {
	what, group, _ := strings.Cut(what, ".")
	for _, t := range w.Translations(m) {
		if t.Group == group {
			if what == "again" && t.Again < 0 {
				return value{none: true}, nil
			}
			return pick(fact, what, []named{{"copy", t.Downstream}, {"source", t.Upstream},
				{"again", t.Again}})
		}
	}
	_, err := pick(fact, what, []named{{"copy", 0}, {"source", 0}, {"again", 0}})
	return value{none: true}, err
}

// outageFact is what it has cost so far to go on in another cluster, in the copy that a mirror made
// or in that of MirrorMaker 2:
//
//	silent        how long nobody could write: from the last record of the old cluster to the
//	              first one in the copy; none until then
//	lost, late    records that the copy does not have, and those that came after all
//	missing       records that the destination lacked at failover
//	gone          records lost for good; none until the source has failed back
//	again.g       records that group g has read in both clusters
//	cut           records that the old cluster has cut off to become a copy itself
func outageFact(run outage.Source, who, fact, what string) (value, error) {
	bill := outage.At(outage.Read(run), run.Len())
	c := &bill.Mirror
	if who == "mirrormaker" {
		c = &bill.Maker
	}
	if what == "gone" {
		return value{n: c.Lost, none: !bill.Final}, nil
	}
	if what == "silent" {
		return value{n: int64(c.Silent), time: true, none: !c.Open}, nil
	}
	if group, ok := strings.CutPrefix(what, "again."); ok {
		again := bill.Of(group)
		if who == "mirrormaker" {
			return value{n: again.Maker}, nil
		}
		return value{n: again.Mirror}, nil
	}
	return pick(fact, what, []named{{"lost", c.Lost}, {"late", c.Late}, {"cut", c.Cut},
		{"missing", c.Missing()}})
}

type named struct {
	name  string
	value int64
}

func pick(fact, what string, facts []named) (value, error) {
	names := make([]string, 0, len(facts))
	for _, f := range facts {
		if f.name == what {
			return value{n: f.value}, nil
		}
		names = append(names, f.name)
	}
	return value{}, fmt.Errorf("fact %.60q: expected one of %s", fact, strings.Join(names, ", "))
}

// replicaOf finds b1, or b1/events-0.
func replicaOf(w *world.World, who string) (*broker.Replica, error) {
	name, part, given := strings.Cut(who, "/")
	if b := brokerNamed(w, name); b != nil {
		for _, r := range b.Replicas {
			if !given && !w.Topics()[r.Topic].Internal() || w.PartName(r.Topic, r.Part) == part {
				return r, nil
			}
		}
		if !given {
			return nil, fmt.Errorf("there is no partition on %s yet", name)
		}
		return nil, fmt.Errorf("there is no partition %.60q on %s", part, name)
	}
	if len(w.Brokers()) == 0 {
		return nil, fmt.Errorf("there is no %.40q: no cluster exists yet", who)
	}
	var names []string
	for b := range w.AllBrokers() {
		names = append(names, b.ID.String())
	}
	return nil, fmt.Errorf("there is no %.40q: expected a client, or one of %s%s", who,
		strings.Join(names, ", "), hint(line.Nearest(name, names)))
}

// brokerNamed finds the broker of b1 or b1/events-0, nil if there is none.
func brokerNamed(w *world.World, who string) *broker.Broker {
	name, _, _ := strings.Cut(who, "/")
	for b := range w.AllBrokers() {
		if b.ID.String() == name {
			return b
		}
	}
	return nil
}

func hint(s string) string {
	if s == "" {
		return ""
	}
	return "; did you mean " + s + "?"
}

func logFact(l *log.Log, fact, what string) (value, error) {
	kind, number, given := strings.Cut(what, ".")
	if given {
		n, err := strconv.ParseInt(number, 10, 64)
		if err != nil {
			return value{}, fmt.Errorf("fact %.60q: %.20q is not an offset", fact, number)
		}
		return partFact(l, fact, kind, n)
	}
	var deleted, batches, records int64
	for _, d := range l.Doomed {
		if strings.HasSuffix(d.Name, ".log"+log.SuffixDeleted) {
			deleted++
		}
	}
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			batches++
			records += int64(l.Segments[i].Batches[j].Count)
		}
	}
	return pick(fact, what, []named{
		{"leo", l.EndOffset}, {"hw", l.HW}, {"lso", l.LastStableOffset()}, {"start", l.LogStart},
		{"local", l.LocalStart()},
		{"size", l.SizeInBytes()}, {"segments", int64(len(l.Segments))},
		{"active", l.ActiveSegment().BaseOffset}, {"deleted", deleted},
		{"cleaned", l.CleanerCheckpoint}, {"batches", batches}, {"records", records},
	})
}

// partFact is a fact about a file by its base, or about the batch that holds an offset.
func partFact(l *log.Log, fact, kind string, n int64) (value, error) {
	switch kind {
	case "file", "batch", "written", "horizon":
	default:
		return value{}, fmt.Errorf("fact %.60q: expected file, batch, written or horizon", fact)
	}
	for i := range l.Segments {
		s := &l.Segments[i]
		if kind == "file" && s.BaseOffset == n {
			return value{n: int64(s.Size)}, nil
		}
		for j := range s.Batches {
			if b := &s.Batches[j]; kind != "file" && b.BaseOffset <= n && n <= b.LastOffset() {
				return batchFact(b, kind), nil
			}
		}
	}
	return value{none: true}, nil
}

func batchFact(b *record.Batch, kind string) value {
	if kind == "batch" {
		return value{n: int64(b.Size())}
	}
	ms, ok := b.MaxTimestamp, true
	if kind == "horizon" {
		ms, ok = b.DeleteHorizon()
	}
	return value{n: int64(api.FromMS(ms).Since()), time: true, none: !ok}
}
