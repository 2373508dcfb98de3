//go:build full

package app

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/words/damage"
)

// damageStages are the stages beside or above the panel at 1440x900, 1366x650, 760x460 and 390x844.
var damageStages = []draw.Pt{{X: 1100, Y: 560}, {X: 1026, Y: 380}, {X: 760, Y: 263},
	{X: 390, Y: 424}}

// damageMoves make each kind of damage, and let it scroll out of the newest offsets.
var damageMoves = map[string]string{
	"lost": "restart shop acks=1; 10s; cut b1 b2; cut b1 b3; 9s; kill b1; 60s",
	"duplicated": "restart shop enable.idempotence=false; 3300ms; disconnect shop b1; " +
		"disconnect shop b2; disconnect shop b3; 60s",
	"reordered": "variant challenge-reorder; 20s; stop b3; 6s; start b3; 60s",
	"resurrected": "variant challenge-deleted-key; stop b3; send shop accounts records=(carol); " +
		strings.Repeat("6s; jump 1h; ", 3) + "start b3; 60s",
	"blocked": "variant challenge-lso; txn bank begin; send bank orders records=(alice=1); 60s",
	"reread":  "10s; poll billing-1 rewind; 60s",
	"skipped": "10s; poll billing-1 pause; 20s; delete-records orders before=14 " +
		"partition=0; poll billing-1 resume; 60s",
}

func TestDamagedRecordsStayInView(t *testing.T) {
	for kind, moves := range damageMoves {
		t.Run(kind, func(t *testing.T) {
			s := operate(t, moves+"; pause")
			for _, size := range damageStages {
				text := stageText(s, size)
				shown := false
				for _, d := range s.playhead.World().Damage() {
					r := d.Records[0]
					named := strings.Contains(text, r.Value+"|") ||
						size.X < 800 && strings.Contains(text, "|"+itoa(int(r.Offset))+"|")
					shown = shown || string(d.Kind) == kind && named
				}
				assert.True(t, shown, "%v %s", size, text)
				for _, lang := range []string{"ru", "en"} {
					do(t, s, "lang "+lang)
					assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), "%v %s", size, lang)
				}
			}
			word := s.say("damage.mark." + kind)
			assert.Contains(t, stageText(s, damageStages[0]), "|"+word)
			perform(t, s, "picture full")
			for _, size := range damageStages {
				assert.True(t, hasHit(s.Frame(size.X, size.Y), "why damage-"+kind), size)
			}
		})
	}
}

func hasHit(f *draw.Frame, line string) bool {
	for _, h := range f.Hits {
		if h.Line == line {
			return true
		}
	}
	return false
}

func TestTheFixedRunShowsTheSameRecords(t *testing.T) {
	for _, c := range []struct{ moves, broken, fixed string }{
		{"variant challenge-loss; 20s; cut b1 b2; cut b1 b3; 3s; kill b1; 14s", "lost", "kept"},
		{"variant challenge-duplicate; 20s; 300ms; disconnect shop b1; 6s", "duplicate",
			"no duplicate"},
		{damageMoves["resurrected"], "came back", "stays deleted"},
	} {
		s := operate(t, c.moves)
		value := s.playhead.World().Damage()[0].Records[0].Value
		perform(t, s, "fix; 14s; end")
		broken, fixed, found := strings.Cut(stageText(s, draw.P(1440, 760)),
			unmarkedText(s.comparison.Replay().Change.Remedy.Name.EN))
		require.True(t, found)
		assert.Contains(t, broken, "|"+c.broken)
		assert.Contains(t, fixed, "|"+c.fixed)
		assert.Contains(t, broken, value+"|")
		assert.Contains(t, fixed, value+"|")
	}
}

func TestRecordsThatWaitDoNotLookLost(t *testing.T) {
	s := operate(t, "restart shop acks=1; 14s; split brokers=(b1); 20s; pause; fix; 100ms")
	s.rest(s.run().Plan.Beat(s.comparison.Replay().Parting)) // by its end, they are saved
	require.NotZero(t, s.playhead.World().Counters().Lost)
	f := s.Frame(1040, 700)
	assert.Contains(t, stageText(s, draw.P(f.W, f.H)), "|awaiting OK: ")
	assert.False(t, slices.ContainsFunc(f.Ops,
		func(op draw.Op) bool { return op.Y > f.H*0.55 && op.Flags&draw.Strike != 0 }))
	for _, size := range []draw.Pt{{X: 1040, Y: 700}, {X: 390, Y: 500}} {
		assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), size)
	}
}

func TestTheSandboxShowsWhatMatters(t *testing.T) {
	for _, c := range []struct{ moves, shown, hidden string }{
		{"200s; picture full", `\|#20\d\|`, `…`},
		{"5s; picture full", `min\.insync\.replicas 1\|Colour means`, `stuck`},
		{damageMoves["duplicated"], `\|#12\|dave\|#12\|\+9\|`, `\|#[2-4]\d\||Colour means`},
		{damageMoves["duplicated"] + "; picture full", `\|#6\d\|`, `stuck`},
		{"alter orders min.insync.replicas=2; restart shop acks=1; 3s; stop b3; 3300ms; " +
			"stop b2; 40s; picture full",
			`min\.insync\.replicas 2\|UnderRep.*\|stuck\|`, `\|lost\|`},
		{"variant restart-eager; compare restart-consumer; 40s",
			`eager\).*\|(P0: )?5\.8 s\|.*KIP-848.*\|(P0: )?0\|`, `KIP-848.*5\.8 s`},
	} {
		text := stageText(operate(t, c.moves+"; pause"), damageStages[0])
		assert.Regexp(t, c.shown, text, c.moves)
		assert.NotRegexp(t, c.hidden, text, c.moves)
	}
}

func TestASplitKeepsTheBrokersInOrder(t *testing.T) {
	for _, side := range []string{"b1", "b2", "b1, b3"} {
		top := map[string]float32{}
		for _, h := range operate(t, "split brokers=("+side+"); 1s").Frame(1100, 560).Hits {
			top[h.Line] = h.Box.Y
		}
		rows := []float32{top["select b1"], top["select b2"], top["select b3"]}
		assert.IsIncreasing(t, rows, side)
	}
}

func unmarkedText(text string) string { return strings.ReplaceAll(text, "`", "") }

func TestCountersShowOnlyWhatIsNotZero(t *testing.T) {
	s := operate(t, "5s; pause; picture full")
	text := stageText(s, damageStages[0])
	assert.Contains(t, text, "|Acknowledged ")
	assert.NotRegexp(t, `Lost|Duplicated|Partitions`, text)

	perform(t, s, "kill b1; 15s; pause")
	assert.Contains(t, stageText(s, damageStages[0]), "|UnderReplicatedPartitions 3 + 1 internal|")
	for _, h := range s.Frame(damageStages[0].X, damageStages[0].Y).Hits {
		at := h.Box.Mid()
		if strings.HasPrefix(h.Say, "UnderReplicatedPartitions") {
			s.Pointer(at.X, at.Y, PointerDown) // a tap
			s.Pointer(at.X, at.Y, PointerUp)
		}
	}
	assert.Contains(t, s.hovered.tip, "ISR lacks")
	assert.Contains(t, s.hovered.tip, "__consumer_offsets")
}

// Random faults mix the kinds of damage in one window, and reach rare causes.
func TestMixedDamageIsDrawnAndDescribed(t *testing.T) {
	moves := []string{"cut b1 b2", "cut b1 ctl", "kill b1 losing=2", "kill b2", "stop b3",
		"start b1", "start b2", "start b3", "network heal b1", "disconnect shop b1",
		"disconnect shop b2", "elect orders unclean", "wipe b1 orders", "poll billing-1 rewind",
		"crash billing-2", "restart billing-2", "restart shop acks=0", "restart shop acks=1",
		"delete-records orders before=5", "add-mirror", "mirror a-to-b stop",
		"split brokers=(b1)", "alter orders min.insync.replicas=2"}
	damaged, gaps := 0, 0
	for seed := range api.Rand(8) {
		s := operate(t, "restart shop acks=1 request.timeout.ms=3000; 5s")
		for range 16 {
			if s.Do(moves[seed.Below(int64(len(moves)))]) == nil { // some do not apply
				perform(t, s, "4300ms")
				size := draw.P(float32(360+seed.Below(1100)), float32(260+seed.Below(500)))
				for range 2 {
					gaps += requireRowsAddUp(t, s, size)
					s.closeUp.grid = !s.closeUp.grid
					s.changed()
				}
			}
		}
		perform(t, s, "pause")
		for _, lang := range i18n.Langs() {
			do(t, s, "lang "+string(lang))
			for _, d := range damage.Describe(s.texts, lang, s.playhead.World()) {
				assert.NotRegexp(t, `[{\[]`, d.Text+d.Cause)
				damaged++
			}
			for _, size := range damageStages {
				assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), "%v %s", size, s.Link())
			}
		}
	}
	assert.Greater(t, damaged, 16)
	assert.Greater(t, gaps, 100)
}

// rowPlace is a cell or a gap. Its offset or its count is -1 unless the picture tells it.
type rowPlace struct {
	at            float32
	offset, count int64
}

var pileWords = regexp.MustCompile(`^Offsets.*\D(\d+)\D+records?$`)

// placesIn reads a replica's row from a frame, along the axis that a function measures.
func placesIn(f *draw.Frame, row draw.Hit, along func(draw.Box) float32) (places []*rowPlace) {
	place := func(b draw.Box) *rowPlace {
		i := slices.IndexFunc(places, func(p *rowPlace) bool {
			return max(p.at-along(b), along(b)-p.at) < 7.5
		})
		if i < 0 {
			i, places = len(places), append(places, &rowPlace{at: along(b), offset: -1, count: 1})
		}
		return places[i]
	}
	for i, op := range f.Ops {
		n, err := strconv.ParseInt(strings.TrimLeft(op.Text, "·+ "), 10, 64)
		switch {
		case op.Layer == draw.UI || !row.Box.Inset(0.5).Holds(op.Box(), 0):
		case op.Layer == draw.Boxes && (op.Kind == draw.KindRect || op.Kind == draw.KindPoly):
			place(op.Box())
		case strings.HasPrefix(op.Text, "·") || strings.HasPrefix(op.Text, "+"):
			box := op.Box()
			if err != nil { // the number may stand under the dots
				n, err = strconv.ParseInt(f.Ops[i+1].Text, 10, 64)
				if err != nil || f.Ops[i+1].Face != op.Face {
					n = -1
				} else {
					box = box.Join(f.Ops[i+1].Box())
				}
			}
			place(box).count = n
		}
	}
	for _, h := range f.Hits {
		if offset, ok := strings.CutPrefix(h.Line, row.Line+"/"); ok {
			place(h.Box).offset, _ = strconv.ParseInt(offset, 10, 64)
		}
	}
	for _, g := range f.Groups { // a small pile has its count only in its description
		if pile := pileWords.FindStringSubmatch(g.Say); pile != nil && row.Box.Has(g.Box.Mid()) {
			place(g.Box).count, _ = strconv.ParseInt(pile[1], 10, 64)
		}
	}
	slices.SortFunc(places, func(a, b *rowPlace) int { return cmp.Compare(a.at, b.at) })
	return places
}

// requireRowsAddUp requires that the cells and gaps of every row lead from each record's offset to
// the next one's, and on to the end of the log. It returns how many gaps it has counted.
func requireRowsAddUp(t *testing.T, s *Session, size draw.Pt) (gaps int) {
	f := s.Frame(size.X, size.Y)
	for r := range cluster.Replicas(s.playhead.World()) {
		line := "select " + s.playhead.World().PartName(r.Topic, r.Part) + "/" + r.Node.String()
		i := slices.IndexFunc(f.Hits, func(h draw.Hit) bool { return h.Line == line })
		if i < 0 {
			continue
		}
		places := placesIn(f, f.Hits[i], func(b draw.Box) float32 { return b.Mid().X })
		upright := placesIn(f, f.Hits[i], func(b draw.Box) float32 { return b.Mid().Y })
		if b := f.Hits[i].Box; b.H > min(b.W, 90) && b.W < 150 && len(upright) > len(places) {
			places = upright
		}
		next := int64(-1)
		for _, p := range places {
			if p.offset >= 0 && next >= 0 {
				require.Equal(t, next, p.offset, "%s %v %s", line, size, s.Link())
			}
			next = max(next, p.offset)
			if p.count < 0 {
				next = -1
			} else if next >= 0 {
				next += p.count
				gaps += int(min(p.count-1, 1))
			}
		}
		if next >= 0 { // lost records may follow
			require.GreaterOrEqual(t, next, r.Log.EndOffset, "%s %v %s", line, size, s.Link())
		}
		if next >= 0 && s.playhead.World().Counters().Lost == 0 {
			require.Equal(t, r.Log.EndOffset, next, "%s %v %s", line, size, s.Link())
		}
	}
	return gaps
}
