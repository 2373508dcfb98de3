package turns_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/markup"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/turns"
)

// The property reads the notes as a reader does: from their English words. It holds each claim
// against the cells and the raw events, and knows nothing of the audit or of the notes' own facts.

// A setting is the commands that a kind of history begins with, and those that it draws from.
type setting struct{ name, start, moves string }

const commonMoves = "drop-response p|restart p|crash c|close c|restart c|restart c|" +
	"txn x commit;txn x begin|txn x abort;txn x begin|txn x offsets of=c|txn y init|" +
	"restart x;txn x init;txn x begin"

var settings = []setting{
	{name: "groups",
		start: "cluster brokers=3 log.retention.check.interval.ms=20000;topic t replicas=3 " +
			"segment.ms=5000 min.insync.replicas=2 retention.ms=60000",
		moves: "kill B|stop B|stop B|start b1;start b2;start b3|start b1;start b2;start b3|" +
			"suspend B|resume b1;resume b2;resume b3|elect t unclean|cut p B|heal p B"},
	{name: "transactions", start: "cluster;topic t max.message.bytes=500",
		moves: "send x t key=big size=900 count=1|txn x offsets of=c;txn x abort;txn x begin|" +
			"txn x offsets of=c;txn x commit;txn x begin|wait 70s"},
	{name: "tiers",
		start: "cluster remote.log.storage.system.enable=true " +
			"log.retention.check.interval.ms=10000;" +
			"topic t remote.storage.enable=true local.retention.ms=10000 segment.ms=5000",
		moves: "store fails|store fails|store works|store works latency=2s|wait 2min|wait 2min|" +
			"poll c rewind|close c;wait 3min"},
	{name: "MirrorMaker",
		start: "cluster;cluster;topic t;mirrormaker m from=1 on=2 topics=(t) SYNC",
		moves: "crash m|restart m|restart m|network cut 1 2|network heal 1 2|wait 11min|" +
			"close c;consumer d A.t on=2 group.id=g RESET|" +
			"close c;consumer d A.t on=2 group.id=g RESET"},
	{name: "mirror",
		start: "cluster mirror.version=1;cluster mirror.version=1;topic t;" +
			"mirror m start from=1 on=2 topics=(t)",
		moves: "network cut 1 2|network heal 1 2|mirror m stop topics=(t)|wait 70s|" +
			"close c;consumer d t on=2 group.id=g RESET|" +
			"close c;consumer d t on=2 group.id=g RESET"},
}

// draw keeps the commands that are accepted. Every value is a serial number.
func (s setting) draw(seed uint64) string {
	const rounds = 10
	random, p := rand.New(rand.NewPCG(seed, 1)), trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	one := func(list string) string {
		choices := strings.Split(list, "|")
		return choices[random.IntN(len(choices))]
	}
	var accepted []string
	do := func(commands string) {
		commands = strings.NewReplacer(" B", " "+one("b1|b2|b3"),
			"SYNC", "sync.group.offsets.enabled="+one("true|true|false"),
			"RESET", "auto.offset.reset="+one("earliest|earliest|latest")).Replace(commands)
		for command := range strings.SplitSeq(commands, ";") {
			if p.Do(command, trace.StepsMax) == nil {
				accepted = append(accepted, command)
			}
		}
	}
	do(s.start + ";producer p " + one("acks=all|acks=1|enable.idempotence=false") +
		" request.timeout.ms=5000 delivery.timeout.ms=20000" +
		";producer x transactional.id=x;producer y transactional.id=x;txn x init;txn x begin" +
		";consumer c t group.id=g RESET group.protocol=" + one("classic|consumer") +
		one("| isolation.level=read_committed") + one("|| enable.auto.commit=false") +
		one("||| processing=6s max.poll.interval.ms=10000"))
	for i := range rounds {
		do(fmt.Sprintf("send %s t records=(%s=v%d)", one("p|p|x"), one("a|b"), i))
		do(one(commonMoves))
		do(one(s.moves))
		do("wait " + one("2ms|1s|8s|25s"))
	}
	return strings.Join(accepted, "; ")
}

type timedEvent struct {
	event.Event
	at api.Time
}

// evidence is what one history offers against its notes.
type evidence struct {
	*testing.T
	commands string
	world    *world.World
	events   []timedEvent
	table    *turns.Fates
}

func gather(t *testing.T, commands string) *evidence {
	r, steps := history(t, commands)
	v := &evidence{T: t, commands: commands, world: r.World(steps.Last),
		table: turns.ReadFates(texts(t), r, steps, nil)}
	r.Timeline.Observe(1, steps.Last, nil, func(h trace.Happening, _ *world.World) bool {
		for _, e := range h.Events {
			v.events = append(v.events, timedEvent{Event: e, at: h.At})
		}
		return true
	})
	return v
}

func (v *evidence) count(matches func(timedEvent) bool) (n int) {
	for _, e := range v.events {
		if matches(e) {
			n++
		}
	}
	return n
}

func (v *evidence) has(kind event.Kind, reasons ...why.Why) bool {
	return v.count(func(e timedEvent) bool {
		return e.Kind == kind && (reasons == nil || slices.Contains(reasons, e.Why))
	}) > 0
}

// fateOf sums a record's cells up.
type fateOf struct {
	*fate.Row
	reads, mostWrites int
	states            map[int][]fate.State // by cluster
	offsets           []int64
}

func (v *evidence) fates() (list []fateOf) {
	for _, s := range v.table.Sections {
		for _, row := range slices.Concat(s.Lines...) {
			f := fateOf{Row: row, states: map[int][]fate.State{}}
			for _, r := range s.Readers {
				f.reads += r.Times(row)
			}
			for _, l := range s.Logs {
				f.mostWrites = max(f.mostWrites, len(l.Cells(row)))
				for _, c := range l.Cells(row) {
					f.states[l.Cluster] = append(f.states[l.Cluster], c.State)
					f.offsets = append(f.offsets, c.Offset)
				}
			}
			list = append(list, f)
		}
	}
	return list
}

func (f fateOf) is(state fate.State) bool {
	return slices.Contains(f.states[0], state) || slices.Contains(f.states[1], state)
}

var recordName = regexp.MustCompile(`\b[ab]=v\d+`)

func (v *evidence) named(text string) (list []fateOf) {
	all := v.fates()
	for _, name := range recordName.FindAllString(text, -1) {
		i := slices.IndexFunc(all, func(f fateOf) bool { return f.Text() == name })
		require.GreaterOrEqual(v, i, 0, "the table has no %s", name)
		list = append(list, all[i])
	}
	return list
}

// each checks the records that a note names, and that at least as many as it counts are like them.
func (v *evidence) each(text, count string, holds func(fateOf) bool) {
	for _, f := range v.named(text) {
		assert.True(v, holds(f), "%s in: %s", f.Text(), text)
	}
	var writes int
	for _, f := range v.fates() {
		if holds(f) {
			writes += max(f.mostWrites, 1)
		}
	}
	assert.LessOrEqual(v, number(count), writes, text)
}

func number(text string) int {
	n, _ := strconv.Atoi(text) // an absent count is 0
	return n
}

// seconds reads "1 min 5 s" or "1:05".
func seconds(text string) (span api.Span) {
	if strings.Contains(text, ":") {
		for part := range strings.SplitSeq(text, ":") {
			span = 60*span + api.Span(number(part))*api.Second
		}
		return span
	}
	units := map[string]api.Span{"h": api.Hour, "min": api.Minute, "s": api.Second}
	for words := strings.Fields(text); len(words) > 1; words = words[2:] {
		span += api.Span(number(words[0])) * units[words[1]]
	}
	return span
}

// checkWait wants no progress within a wait, apart from its first and last moments.
func (v *evidence) checkWait(length, from string, isProgress func(timedEvent) bool) {
	const precision = 2 * api.Second
	start := api.Start.Add(seconds(from))
	end := start.Add(seconds(length))
	assert.LessOrEqual(v, end, v.world.Now.Add(precision))
	assert.Zero(v, v.count(func(e timedEvent) bool {
		return start.Add(precision) < e.at && e.at.Add(precision) < end && isProgress(e)
	}), "progress in the wait from %s", from)
}

func (v *evidence) rereads() (n int) {
	for _, f := range v.fates() {
		n += max(f.reads-1, 0)
	}
	return n
}

// A claim checks the first sentence of the notes that its pattern matches.
var claims = map[string]func(v *evidence, text string, m []string){
	`^(\d+) acknowledged records? of .* lost`: func(v *evidence, text string, m []string) {
		v.each(text, m[1], func(f fateOf) bool {
			return f.Answer.Told == fate.OK && (f.is(fate.Removed) || f.is(fate.Never))
		})
	},
	`^MirrorMaker could not start: its source`: func(v *evidence, text string, _ []string) {
		assert.True(v, v.has(event.ClientGone, why.MakerNoSource), text)
	},
	`^The topic (\S+) did not .* when (\w+) asked`: func(v *evidence, text string, m []string) {
		assert.Positive(v, v.count(func(e timedEvent) bool {
			return e.Why == why.TopicAutoCreated && v.world.Topics()[e.Topic].Name == m[1] &&
				v.world.Name(e.Peer) == m[2]
		}), text)
	},
	`has (\d+) duplicates?:`: func(v *evidence, text string, m []string) {
		v.each(text, m[1], func(f fateOf) bool { return f.mostWrites > 1 })
	},
	`^(\d+) records? of .* out of order`: func(v *evidence, text string, m []string) {
		v.each(text, m[1], func(f fateOf) bool {
			return slices.ContainsFunc(v.fates(), func(later fateOf) bool {
				return later.At >= f.At && later.Row != f.Row && later.Offset >= 0 &&
					later.Offset < slices.Max(f.offsets)
			})
		})
	},
	`^Group g skipped (\d+) record`: func(v *evidence, text string, m []string) {
		isSlow := strings.Contains(v.commands, "processing=") // it can skip what it has fetched
		hidesAborted := strings.Contains(v.commands, "read_committed") && len(v.world.Clusters) == 1
		v.each(text, m[1], func(f fateOf) bool {
			isHidden := hidesAborted && f.is(fate.Aborted)
			return f.Offset >= 0 && !isHidden && (isSlow || f.reads < f.mostWrites ||
				len(v.world.Clusters) > 1)
		})
	},
	`^Group g read (\d+) records? of .* again`: func(v *evidence, text string, m []string) {
		v.each(text, m[1], func(f fateOf) bool { return f.reads > 1 })
	},
	`^Group g made (\d+) repeated reads`: func(v *evidence, text string, m []string) {
		v.each(text, "", func(f fateOf) bool { return f.reads > 1 })
		assert.LessOrEqual(v, number(m[1]), v.rereads(), text)
	},
	`are blocked for|is blocked for`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool { return f.is(fate.Undecided) || f.is(fate.Aborted) })
	},
	`^The last value of .* at offset (\d+) follows`: func(v *evidence, text string, m []string) {
		older, newer := v.named(text)[0], v.named(text)[1]
		assert.Less(v, number(older.Value[1:]), number(newer.Value[1:]))
		assert.Contains(v, older.offsets, int64(number(m[1])))
		assert.Less(v, slices.Min(newer.offsets), int64(number(m[1])))
	},
	`^One transaction has two outcomes`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool { return f.is(fate.Aborted) && f.is(fate.Readable) })
	},
	`^Group g read .* was to commit that offset`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool { return f.reads > 0 })
		assert.Contains(v, v.commands, "txn x offsets")
	},
	`^The coordinator aborted (\d+) transaction`: func(v *evidence, _ string, m []string) {
		assert.Equal(v, number(m[1]), v.count(func(e timedEvent) bool {
			return e.Kind == event.TxnState && e.Why == why.TxnTimedOut
		}))
	},
	`deleted from .* before group g had read`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool { return f.is(fate.Removed) && f.reads == 0 })
	},
	`^A producer’s process ended`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool {
			return f.Answer.Told == fate.Abandoned && !f.is(fate.Readable) && !f.is(fate.Removed)
		})
	},
	`^Unprocessed records pile up`: func(v *evidence, _ string, _ []string) {
		assert.Contains(v, v.commands, "processing=")
	},
	`^(\d+) records? of .* not been copied to cluster B`: func(v *evidence, text string,
		m []string) {
		v.each(text, m[1], func(f fateOf) bool {
			isCopied := slices.Contains(f.states[1], fate.Readable)
			return f.Offset >= 0 && (f.mostWrites > 1 || !isCopied)
		})
	},
	`^(\d+) acknowledged records? of .* stranded in cluster A`: func(v *evidence, text string,
		m []string) {
		marked := slices.DeleteFunc(v.fates(),
			func(f fateOf) bool { return !slices.Contains(f.Harms, fate.StrandedHarm) })
		assert.Len(v, marked, number(m[1]), text)
		v.each(text, m[1], func(f fateOf) bool {
			return f.Answer.Told == fate.OK && !slices.Contains(f.states[1], fate.Readable)
		})
	},
	`^Cluster B never got`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool { return f.is(fate.Removed) && f.is(fate.Never) })
	},
	`^No consumer can read`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool { return f.is(fate.Uncommitted) })
	},
	`producer (\w) got (\w+) for (\d+) send`: func(v *evidence, text string, m []string) {
		v.each("", m[3], func(f fateOf) bool {
			return v.world.Name(f.ID.Producer) == m[1] && f.Answer.Told == fate.Failed &&
				fate.ErrorName(f.Answer.Code, f.Answer.Why) == m[2]
		})
		v.each(text, "",
			func(f fateOf) bool { return f.Answer.Told == fate.Failed && f.Offset >= 0 })
	},
	`producer (\w) got (\w+) from \w+`: func(v *evidence, text string, m []string) {
		assert.Positive(v, v.count(func(e timedEvent) bool {
			return e.Kind == event.TxnCallDone && v.world.Name(e.Node) == m[1] &&
				fate.ErrorName(e.Code, e.Why) == m[2]
		}), text)
	},
	`[Cc]onsumer (\w) got (\w+)`: func(v *evidence, text string, m []string) {
		assert.Positive(v, v.count(func(e timedEvent) bool {
			return v.world.Name(e.Node) == m[1] && fate.ErrorName(e.Code, e.Why) == m[2]
		}), text)
	},
	`^(elect|mirror): `: func(v *evidence, _ string, m []string) {
		assert.Contains(v, v.commands, m[1]+" ")
		assert.True(v, v.has(event.Refused))
	},
	`^Remote storage was failing .* at offset (\d+)`: func(v *evidence, text string, m []string) {
		assert.Positive(v, v.count(func(e timedEvent) bool {
			return e.Kind == event.RemoteFailed && e.From == int64(number(m[1]))
		}), text)
	},
	`sent again, and written only once`: func(v *evidence, text string, _ []string) {
		v.each(text, "", func(f fateOf) bool {
			return v.count(func(e timedEvent) bool {
				return e.Kind == event.Duplicate && e.From <= f.Offset && f.Offset <= e.To
			}) > 0
		})
	},
	`^(\w) started at offset (\d+)`: func(v *evidence, text string, m []string) {
		assert.Positive(v, v.count(func(e timedEvent) bool {
			return e.Kind == event.PositionReset && v.world.Name(e.Node) == m[1] &&
				e.To == int64(number(m[2]))
		}), text)
	},
	`^(\w) has read (\S+) .*although`: func(v *evidence, text string, m []string) {
		assert.True(v, slices.ContainsFunc(v.fates(), func(f fateOf) bool {
			return f.Text() == m[2] && f.reads > 0 && f.ProducerID >= 0
		}), text)
	},
	`^Writes of producer (\w) to .* stopped at`: func(v *evidence, text string, m []string) {
		assert.Positive(v, v.world.Producer(m[1]).Pending(), text)
	},
	`^(\S+) has no running leader`: func(v *evidence, text string, m []string) {
		i := slices.IndexFunc(v.table.Sections, func(s fate.Section) bool {
			return v.world.PartName(s.Logs[0].Topic, s.Logs[0].Partition) == m[1]
		})
		require.GreaterOrEqual(v, i, 0, text)
		leader, _ := v.world.ActiveLeader(0, v.table.Sections[i].Logs[0].TP)
		assert.Zero(v, leader, text)
	},
	`^Producer (\w) waited about (.+) to write to .*, from (\S+) on`: func(v *evidence, _ string,
		m []string) {
		v.checkWait(m[2], m[3], func(e timedEvent) bool {
			return e.Kind == event.SendDone && e.Code == errcode.None &&
				v.world.Name(e.Node) == m[1]
		})
	},
	`^Group g could not read on in (\S+) for about (.+), from (\S+) on`: func(v *evidence, _ string,
		m []string) {
		v.checkWait(m[2], m[3], func(e timedEvent) bool {
			read := eventview.MemberFetched(&e.Event)
			return e.Kind == event.MemberFetched && read.Records > read.Reread &&
				v.world.PartName(e.Topic, e.Part) == m[1]
		})
	},
}

var guess = regexp.MustCompile(`\b(either|may|might|would|will|perhaps|probably)\b`)

// check returns the patterns that it has used.
func (v *evidence) check(note fateview.Note) (used []string) {
	text := strings.Join(strings.Fields(markup.Plain(note.Text)), " ")
	detail := strings.Join(strings.Fields(markup.Plain(note.Detail)), " ")
	assert.NotRegexp(v, guess, text+" "+detail)
	assert.NotContains(v, note.Text+" "+note.Detail, "``", "an argument is missing")
	for pattern, check := range claims {
		if m := regexp.MustCompile(pattern).FindStringSubmatch(text); m != nil {
			check(v, text, m)
			used = append(used, pattern)
		}
	}
	assert.NotEmpty(v, used, "nothing checks the note: %s", text)
	isChecked := detail == "" || strings.HasPrefix(text, "elect:") ||
		strings.HasPrefix(text, "mirror:") // a command's own answer
	for _, cause := range causes {
		if regexp.MustCompile(cause.words).MatchString(detail) {
			isChecked = true
			assert.True(v, cause.holds(v), "the trace lacks %q: %s %s", cause.words, text, detail)
		}
	}
	assert.True(v, isChecked, "nothing checks the cause: %s %s", text, detail)
	return used
}

func TestEveryNoteAgreesWithItsTableAndTrace(t *testing.T) {
	const kindsLeast = 12
	isUsed := map[string]bool{}
	for _, s := range settings {
		for seed := range seeds(6, 40, 200) {
			t.Run(fmt.Sprint(s.name, " ", seed), func(t *testing.T) {
				v := gather(t, s.draw(seed))
				notes := notesOf(v.table)
				hasWaited := false
				for _, note := range notes {
					for _, pattern := range v.check(note) {
						isUsed[pattern] = true
					}
					assert.False(t, hasWaited && note.Tone != fateview.Plain, "a wait comes last")
					hasWaited = hasWaited ||
						strings.Contains(note.Text, " about ") && note.Tone == fateview.Plain
				}
				v.checkCells()
				if t.Failed() {
					t.Log(v.commands)
				}
			})
		}
	}
	assert.GreaterOrEqual(t, len(isUsed), kindsLeast)
}
