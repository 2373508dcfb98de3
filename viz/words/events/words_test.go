package events_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

func TestTheTableAndTheTextsAgree(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	// These are about a whole step, or add to another sentence.
	used := map[string]bool{"event.nothing": true, "event.append-several-logs": true,
		"event.under-min-isr": true, "event.hot-key": true, "event.isr-joined-several": true}
	check := func(key string, required bool, extra ...any) {
		used[key] = true
		if !texts.Has(key) {
			assert.False(t, required, "write %s in assets/texts/events.txt", key)
			return
		}
		for _, lang := range i18n.Langs() {
			args := story.LocalArgs(texts, lang, world.New(), event.Event{Topic: -1})
			text := texts.Say(lang, key, append(args, extra...)...)
			assert.NotContains(t, text, "{", "%s has an unknown placeholder", key)
		}
	}
	for _, stem := range events.Stems() {
		if stem.Short {
			check(stem.Key, true)
			check(stem.Key+"-many", false, "n", 2, "last", 2, "sum", 2)
		}
		if stem.Long {
			check(stem.Key+"-long", !stem.Short, "cut", "", "limit", 1, "client-gen", "")
		}
	}
	for _, key := range texts.Keys() {
		assert.True(t, used[key] || !strings.HasPrefix(key, "event."), "%s is never used", key)
	}
}

func TestAnEventSelectsItsSentences(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	for name, c := range map[string]struct {
		event             event.Event
		short, long, tone string
	}{
		"no variant": {event.Event{Kind: event.ISRChanged},
			"event.isr", "event.isr-long", events.Warning},
		"the first variant that matches": {
			event.Event{Kind: event.LeaderChanged, From: 1, Why: why.ElectedUnclean},
			"event.no-leader", "event.no-leader-long", events.Warning},
		"a variant only for the list": {event.Event{Kind: event.Refused, Why: why.NotTheLeader},
			"event.refuse", "event.not-leader-long", events.Plain},
		"a variant only for captions": {
			eventview.PositionResetFields{PassedOver: 1}.Event(event.Event{}),
			"event.records-skipped", "event.position-reset-long", events.Warning},
		"no long sentence": {eventview.BrokerDownFields{WasKilled: true}.Event(event.Event{}),
			"event.killed", "event.killed", events.Plain},
	} {
		e := events.Of(c.event)
		long, tone := e.Long(texts)
		assert.Equal(t, []string{c.short, c.long, c.tone}, []string{e.Short(), long, tone}, name)
	}
}
