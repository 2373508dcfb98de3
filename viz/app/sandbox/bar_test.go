package sandbox

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/parts/machine"
)

func barOf(r *player.Run) TimeBar {
	end := r.TimeAfter(r.Timeline.Len())
	return TimeBar{Run: r, Commands: new(Commands), Now: end, End: end}
}

func pinsOf(r *player.Run) string {
	var pins []string
	for _, pin := range barOf(r).Bar(sayKey).Moves {
		pins = append(pins, strings.TrimSpace(pin.Verb+" "+pin.Object))
	}
	return strings.Join(pins, ", ")
}

func TestAMoveHasAPinWithTheNameOfItsButton(t *testing.T) {
	start := running(t, twoBrokers)
	for _, row := range []struct{ rule, buttons, want string }{
		{rule: "The scene has no pins."},
		{rule: "Nor have clients or time.", buttons: "producer app; wait 1s; clock 1s"},
		{rule: "A broker is named by its number.", buttons: "kill b2; clock 1s; start b2 async",
			want: "off 2, on 2"},
		{rule: "A delay of zero speeds a broker up.", buttons: "slow b2 by=5s; slow b2 by=0s",
			want: "slow 2, fast 2"},
		{rule: "A client is not named.", buttons: "drop-response shop", want: "lose-response"},
		{rule: "A transactional call is named.", want: "txn-init, txn-begin, txn-abort",
			buttons: "producer bank transactional.id=bank; txn bank init; txn bank begin; " +
				"txn bank abort"},
		{rule: "A jump says how far it goes.", buttons: "jump 2s", want: "jump-2000"},
		{rule: "One tombstone is a delete.", buttons: "send shop orders records=(bob)",
			want: "delete-bob"},
		{rule: "A value is not.", buttons: "send shop orders records=(bob=paid)", want: "send"},
		{rule: "Nor are two tombstones.", buttons: "send shop orders records=(a, b)", want: "send"},
		{rule: "Nor is a key that is no word.", buttons: "send shop orders records=(a.b)",
			want: "send"},
	} {
		r := pressed(t, start, row.buttons)
		assert.Equal(t, row.want, pinsOf(r), row.rule)
		assert.Equal(t, row.want != "", barOf(r).HasMoves(), row.rule)
	}
}

func TestOnlyTheReadersLatestMovesHavePins(t *testing.T) {
	scene := played(t, twoBrokers+"; kill b1")
	assert.Empty(t, pinsOf(scene))
	assert.Equal(t, "off 2", pinsOf(pressed(t, scene, "kill b2")))
	many := pressed(t, scene,
		"jump 1s"+strings.Repeat("; slow b2 by=1s; slow b2 by=0s", pinsMax/2))
	assert.Equal(t, strings.Repeat(", slow 2, fast 2", pinsMax/2), ", "+pinsOf(many))
}

func TestABrokerThatIsShownUnderAnotherNumberIsNotNamed(t *testing.T) {
	assert.Equal(t, "off", pinsOf(running(t, "cluster brokers=2 shown=(101, 102); kill b2")))
}

func TestTheBarPlacesMovesAndHarmsByTheirTime(t *testing.T) {
	bar := barOf(running(t, "cluster brokers=2; clock 5s; kill b2; clock 15s"))
	bar.Now = api.Start.Add(10 * api.Second)
	harm := world.Damage{Kind: "lost", At: api.Start.Add(15 * api.Second)}
	bar.Damage = slices.Repeat([]world.Damage{harm}, pinsMax+1)
	drawn := bar.Bar(sayKey)
	assert.InDelta(t, 0.25, drawn.Moves[0].At, 0.01)
	assert.InDelta(t, 0.5, drawn.Now, 0.01)
	assert.InDelta(t, 1, drawn.End, 0.01)
	assert.Equal(t, "moves-3", drawn.CountMoves(3))
	require.Len(t, drawn.Results, pinsMax)
	assert.Equal(t, []machine.Pin{{At: 0.75, Tone: subject.Bad, Verb: "lost"},
		{At: 0.75, Tone: subject.Bad}}, drawn.Results[:2], "a kind of harm is named once")
	assert.Equal(t, bar.Now, bar.TimeAt(0.5))

	short := barOf(running(t, "cluster brokers=2; clock 5s"))
	assert.Equal(t, short.End, short.TimeAt(1), "a drag stops at the latest moment")
}
