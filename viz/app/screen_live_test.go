package app

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/parts/machine"
	"highwater/viz/scene"
)

// The moves that win the first dares, as in a link.
const (
	acksMoves      = "1500ms_slow~b2_1s_slow~b3_5500ms_off~b1"
	cleanupMoves   = "1s_alice_2s_bob_4s_wait_2500ms_wait"
	tombstoneMoves = "1s_off~b2_1500ms_delete_3s_wait_4500ms_wait_4500ms_on~b2_7s_off~b1"
)

func machineAfter(t *testing.T, name, moves string) *Session {
	s := openMachine(t, name)
	require.NoError(t, s.OpenLink("#ui=bare&v=15&lesson="+name+"&moves="+moves))
	return s
}

// outermostSay is what the actor that holds a group says.
func outermostSay(f *draw.Frame, g draw.Group) string {
	for g.Parent != 0 {
		g = f.Groups[g.Parent]
	}
	return spaced(g.Say)
}

func TestSavedRecordsStayInViewInTheLogThatClientsUse(t *testing.T) {
	for _, c := range []struct{ name, moves, label, records, owner string }{
		{name: "machine-acks", moves: acksMoves + "_10s_fast~b3_1m", label: "спасён",
			records: "bob=#5 carol=#6", owner: "Broker 2"},
		{name: "machine-retries", moves: strings.Repeat("3s_send_", 9) + "3s", label: "1 раз",
			records: "alice=#2", owner: "Broker 1"},
		{name: "machine-cleanup", moves: cleanupMoves + "_4s", label: "цел",
			records: "carol", owner: "Broker 1"},
		{name: "machine-deleted-key", moves: tombstoneMoves + "_4s", label: "дошёл",
			records: "alice", owner: "Broker 2"},
		{name: "machine-two-sites", moves: "4s_off_2s_fail-over_30s", label: "1 раз",
			records: "bob=#5 carol=#6 alice=#7 bob=#8 carol=#9", owner: "Cluster B"},
	} {
		s, saved := machineAfter(t, c.name, c.moves+"&world=2"), machine.Saved{Label: c.label}
		for record := range strings.FieldsSeq(c.records) {
			key, value, _ := strings.Cut(record, "=")
			saved.Records = append(saved.Records, machine.Record{Key: key, Value: value})
		}
		for _, width := range []float32{phoneFigure, wideFigure} {
			in, f := s.frameInput(shot{size: draw.P(width, s.FigureHeight(width))}), new(draw.Frame)
			in.Machine.Saved = saved
			scene.Build(f, in)
			assert.Empty(t, draw.Check(f), c.name)
			var badges []string
			for _, g := range f.Groups {
				if strings.HasSuffix(g.Say, c.label) {
					badges = append(badges, g.Say)
					assert.Contains(t, outermostSay(f, g), c.owner)
				}
			}
			require.Len(t, badges, len(saved.Records), c.name)
			for i, r := range saved.Records {
				assert.Contains(t, badges[i], r.Key+" "+r.Value)
			}
		}
	}
}

func TestOnlyTheLastStepMarksTheSavedRecords(t *testing.T) {
	s := machineAfter(t, "machine-acks", acksMoves+"&world=2&tour=done")
	saved := func() (badges []string) {
		var f draw.Frame
		scene.Build(&f, s.turnInput(draw.P(phoneFigure, s.FigureHeight(phoneFigure))))
		for _, g := range f.Groups {
			if strings.HasSuffix(g.Say, ": saved") {
				badges = append(badges, g.Say)
			}
		}
		return badges
	}
	require.NoError(t, s.Do("machine why"))
	badges := saved()
	require.Len(t, badges, 2)
	assert.Contains(t, badges[0], "bob #5")

	require.NoError(t, s.Do("steps back"))
	assert.Empty(t, saved())
}

func TestNoMessageCoversAWordOrABrokerWhereverAMachineIsPaused(t *testing.T) {
	for name, moves := range map[string]string{"machine-acks": acksMoves + "_5s",
		"machine-deleted-key": "1s_delete_100ms_reopen_100ms"} {
		s, flying := machineAfter(t, name, moves), 0
		perform(t, s, "play")
		for range 40 {
			perform(t, s, "200ms")
			for _, width := range []float32{phoneFigure, wideFigure} {
				flying += requireClearFlights(t, figureFrame(s, width))
			}
		}
		assert.NotZero(t, flying, name)
	}
}

func requireClearFlights(t *testing.T, f *draw.Frame) (flying int) {
	for _, message := range f.Ops {
		if message.Kind != draw.KindRect || message.Layer != draw.UI ||
			message.Flags&draw.Fading == 0 {
			continue
		}
		flying++
		b := message.Box().Inset(1)
		for _, g := range f.Groups {
			require.True(t, g.Role != draw.RoleBroker || g.Box.Meet(b).Empty(), g.Say)
		}
		for _, op := range f.Ops {
			if op.Kind == draw.KindText && op.Group != message.Group {
				require.True(t, op.Box().Meet(b).Empty(), op.Text)
			}
		}
	}
	return flying
}

func TestLostAndDeletedOrdersKeepTheirNumbers(t *testing.T) {
	const movedBack = "2s_cut_7s_switch-over_8s_heal_5s_back_1m"
	for _, width := range []float32{phoneFigure, wideFigure} {
		words := func(name, moves string) []string {
			f := figureFrame(machineAfter(t, name, moves), width)
			assert.Empty(t, draw.Check(f))
			return drawnWords(f)
		}
		assert.Subset(t, words("machine-acks", acksMoves+"_10s"), []string{"#5", "#6", "lost"})
		assert.Subset(t, words("machine-two-sites", movedBack+"&world=2"), []string{"#10", "#11"})
		mirrored := machineAfter(t, "machine-two-sites", movedBack+"&world=2")
		assert.Regexp(t, `Cluster A.*alice #10 \(lost\).*Cluster B`,
			spaced(describedPicture(mirrored, width)))
		assert.NotContains(t, fmt.Sprint(words("machine-two-sites", movedBack)), "deleted:")
	}
}

func TestEveryMachineFitsAPhoneUnderTheHeading(t *testing.T) {
	const screen, heading, buttons = 844, 38, 44
	for _, name := range gameNames(t) {
		s := openMachine(t, name)
		for _, lang := range []string{"en", "ru"} {
			perform(t, s, "lang "+lang)
			assert.LessOrEqual(t, s.FigureHeight(phoneFigure), float32(screen-heading-buttons),
				name)
		}
	}
}
