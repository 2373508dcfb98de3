package events_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/trace"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/viz/i18n"
	"highwater/viz/internal/events"
	"highwater/viz/internal/incident"
	"highwater/viz/story"
)

// examples finds an event for each text key that the table can select, by trying every kind with
// every reason and with small numbers.
func examples(texts *i18n.Texts) (short, long map[string]events.Event) {
	short, long = map[string]events.Event{}, map[string]events.Event{}
	random := rand.New(rand.NewPCG(1, 0))
	number := func() int64 { return random.Int64N(4) - 1 }
	for _, kind := range event.Kinds() {
		for _, reason := range append(why.All(), why.None) {
			for range 12 {
				e := events.Of(event.Event{Kind: kind, Why: reason, Node: 1, Peer: 2,
					Topic: -random.Int32N(2), From: number(), To: random.Int64N(16) - 1,
					A: number(), B: number(), C: number(), D: number(),
					Code: errcode.Code(random.IntN(2)), Group: strings.Repeat("g", random.IntN(2))})
				e.Limit = number()
				key, _ := e.Long(texts)
				short[e.Short()], long[key] = e, e
			}
		}
	}
	return short, long
}

func TestTheTableAndTheTextsAgree(t *testing.T) {
	const unfilled = `[{}]|\[event\.`
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	require.NoError(t, p.Do("cluster brokers=2", trace.StepsMax))
	require.NoError(t, p.Do("topic orders retention.ms=1000", trace.StepsMax))
	// These are about a step, or add to another sentence.
	used := map[string]bool{"event.nothing": true, "event.append-several-logs": true,
		"event.under-min-isr": true}

	short, long := examples(texts)
	for key, e := range short {
		used[key], used[key+"-many"] = true, true
		e.From, e.To, e.A, e.B = 1, 1, 0, 0 // valid as a state, or as the index of a setting
		for _, lang := range i18n.Langs() {
			args := story.LocalArgs(texts, lang, p.World(), e.Event)
			args = append(args, "n", 2, "last", 2, "sum", 2)
			assert.NotRegexp(t, unfilled, texts.Say(lang, key, args...), key)
			if texts.Has(key + "-many") {
				assert.NotRegexp(t, unfilled, texts.Say(lang, key+"-many", args...), key)
			}
		}
	}
	for key, e := range long {
		used[key] = true
		if !strings.HasSuffix(key, "-long") {
			continue // it is one of the short sentences
		}
		n := &world.Notable{Event: e.Event, Limit: e.Limit, Partitions: []api.TP{{}}}
		for _, lang := range i18n.Langs() {
			text, _ := incident.Words{Texts: texts, Lang: lang, World: p.World()}.Notable(n)
			assert.NotRegexp(t, unfilled, text, key)
		}
	}
	for _, name := range events.VariantKeys() {
		key := "event." + name
		assert.True(t, used[key] || used[key+"-long"], "%s has no text, or never matches", key)
	}
	for _, key := range texts.Keys() {
		assert.True(t, used[key] || !strings.HasPrefix(key, "event."), "%s is never used", key)
	}
}
