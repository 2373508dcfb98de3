package incident

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/words/events"
)

// headlineTime is for how long an action comes first, and an event before its side effects.
const headlineTime = 4 * api.Second

// Headline is the caption for the moment after step n, whose world is w: what the user has just
// done, else the worst damage, else the latest news. It may be empty.
func (a *Account) Headline(n int, w *world.World, damage string) string {
	past := a.Items
	for len(past) > 0 && (past[len(past)-1].After(n, w) || past[len(past)-1].isUnheard(w)) {
		past = past[:len(past)-1]
	}
	news := latestNews(past)
	var text string
	if news != nil {
		text = strings.TrimSpace(news.Text + " " + news.Hint)
	}
	if news != nil && news.Step > 0 && w.Now < news.At.Add(headlineTime) {
		return text
	}
	if news != nil && news.Step > 0 {
		text = cmp.Or(failureAfterAction(past), text)
	}
	return cmp.Or(damage, text)
}

// isUnheard reports whether the picture of a world does not show an item's event yet.
func (item *Item) isUnheard(w *world.World) bool {
	return item.Notable != nil && events.IsUnheardStop(w, &item.Notable.Event)
}

// News is the headline without any damage, for a reader who sees that in the outcome.
func (a *Account) News(n int, w *world.World) string {
	isDamage := func(item Item) bool { return item.subject != "" }
	others := Account{Items: slices.DeleteFunc(slices.Clone(a.Items), isDamage)}
	return others.Headline(n, w, "")
}

// WithCatchUpHint adds a hint to a headline that tells of a broker's return to the ISR. The list
// has no entry for the copying itself.
func (a *Account) WithCatchUpHint(headline, hint string) string {
	for _, item := range a.Items {
		if item.Text == headline && item.Notable != nil && isFullJoin(item.Notable) {
			return headline + " " + hint
		}
	}
	return headline
}

// failureAfterAction returns the latest failure that has followed the last action, if any.
func failureAfterAction(items []Item) string {
	for _, item := range slices.Backward(items) {
		if item.Step > 0 {
			break
		}
		if item.weight() == failureWeight {
			return strings.TrimSpace(item.Text + " " + item.Hint)
		}
	}
	return ""
}

// latestNews is the weightiest of the latest entries, from the last action on.
func latestNews(items []Item) (best *Item) {
	for i, item := range slices.Backward(items) {
		if item.At.Add(headlineTime) < items[len(items)-1].At {
			break
		}
		if best == nil || item.weight() > best.weight() {
			best = &items[i]
		}
		if item.Step > 0 {
			break
		}
	}
	return best
}

// The weights of an item, from the least.
const (
	plainWeight = iota
	failureWeight
	changeWeight
)

// weight ranks an action or a change of state above a failure, and that above any other event.
func (item *Item) weight() int {
	switch {
	case item.Step > 0, item.Notable != nil && !item.Notable.Recurs:
		return changeWeight
	case item.Tone != events.Plain:
		return failureWeight
	}
	return plainWeight
}
