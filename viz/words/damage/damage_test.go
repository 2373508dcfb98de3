package damage_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/words/damage"
)

// play runs commands that are separated by semicolons, and calls each after every step.
func play(t *testing.T, script string, each func(*world.World)) *world.World {
	run := sim.NewRun()
	for _, text := range strings.Split(script, ";") {
		l, err := line.Parse(strings.TrimSpace(text))
		require.NoError(t, err, text)
		c, err := l.Command()
		require.NoError(t, err, text)
		_, err = sim.Do(run, c)
		require.NoError(t, err, text)
		for more := true; more; _, more = sim.Next(run) {
			each(run.W)
		}
	}
	return run.W
}

func loadTexts(t *testing.T) *i18n.Texts {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return texts
}

// facts are the parts of a sentence that are the same in both languages.
var facts = regexp.MustCompile("`[^`]+`|[0-9]+(–[0-9]+)?")

func TestEveryCauseIsDescribed(t *testing.T) {
	texts := loadTexts(t)
	for _, c := range incidents {
		t.Run(c.name, func(t *testing.T) {
			w := play(t, c.script, func(*world.World) {})
			english := damage.Describe(texts, i18n.EN, w)
			russian := damage.Describe(texts, i18n.RU, w)
			all := ""
			for i, en := range english {
				ru := russian[i]
				all += en.Text + " " + en.Cause + "\n"
				require.NotRegexp(t, `[{\[]`, fmt.Sprint(en.Text, en.Cause, ru.Text, ru.Cause))
				require.Equal(t, set(en.Text+en.Cause), set(ru.Text+ru.Cause))
				caption := strings.ReplaceAll(ru.Text+ru.Cause, "`", "")
				require.LessOrEqual(t, len([]rune(caption)), 220, caption)
				require.Equal(t, "why damage-"+en.Kind, en.ListLine)
				require.Len(t, ru.Records, len(en.Records))
				for j, r := range en.Records {
					require.NotRegexp(t, `[{\[]`, r.Text+ru.Records[j].Text)
					require.Equal(t, set(r.Text), set(ru.Records[j].Text))
				}
			}
			for _, want := range c.want {
				require.Contains(t, all, want)
			}
		})
	}
}

func set(sentence string) map[string]bool {
	found := map[string]bool{}
	for _, fact := range facts.FindAllString(sentence, -1) {
		found[fact] = true
	}
	return found
}

func TestAnnouncementsNeverChange(t *testing.T) {
	texts := loadTexts(t)
	for _, c := range incidents {
		said := map[string]string{}
		play(t, c.script, func(w *world.World) {
			for _, d := range w.Damage() {
				for _, lang := range i18n.Langs() {
					text, cause := damage.Announce(texts, lang, w, d)
					require.NotRegexp(t, `[{\[]`, text+cause)
					id := fmt.Sprint(lang, d.Kind, d.At, d.Cause.Reason)
					if said[id] == "" {
						said[id] = text + cause
					}
					require.Equal(t, said[id], text+cause, c.name)
				}
			}
		})
		require.NotEmpty(t, said, c.name)
	}
}

func TestRecordsRewindToTheMomentOfTheDamage(t *testing.T) {
	var found api.Time
	w := play(t, orders+reading+"; produce app orders count=40 key=k%d; wait 9s; poll c1 rewind;"+
		"wait 2s", func(w *world.World) {
		if found == 0 && w.Counters().Reread > 0 {
			found = w.Now
		}
	})
	records := damage.Describe(loadTexts(t), i18n.EN, w)[0].Records
	require.Len(t, records, 17)
	require.Equal(t, "and 24 more records, up to offset 39", records[16].Text)
	span, err := api.ParseSpan(strings.TrimPrefix(records[0].Line, "rewind "))
	require.NoError(t, err)
	require.GreaterOrEqual(t, api.Start.Add(span), found)
	require.Less(t, api.Start.Add(span), found.Add(api.Millisecond))
}

func TestAShortTransactionBlocksNothing(t *testing.T) {
	play(t, orders+reading+" isolation.level=read_committed; producer bank transactional.id=pay;"+
		"txn bank init; txn bank begin; send bank orders; txn bank commit; wait 20s",
		func(w *world.World) { require.Empty(t, w.Damage()) })
}
