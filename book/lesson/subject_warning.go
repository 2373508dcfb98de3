package lesson

import (
	"errors"
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/sim/line"
)

// subjectSearch carries the items without a match through the other runs of a lesson.
type subjectSearch struct {
	items []subjectItem
	work  int64 // of those runs
}

// awaitSubject notes the items of a valid subject= that match nothing yet. It checks only an
// author's file with the author's values: the search for a match can cost several runs.
func (r *runner) awaitSubject(b *Block, ln line.Line) {
	if !r.Lesson.limited || len(r.own) > 0 || r.Lesson.search != nil {
		return
	}
	list, _ := ln.Get("subject")
	for _, text := range list.Vals {
		s, _ := subject.Parse([]string{text})
		item := subjectItem{s, text, b.At}
		if !s.HasAll() && !item.isIn(r.player.World()) {
			r.unmatched = append(r.unmatched, item)
		}
	}
}

// warnOfUnmatchedSubjects warns of the items that match nothing at any step of the lesson.
func (r *runner) warnOfUnmatchedSubjects() {
	if search := r.Lesson.search; search != nil {
		search.items = r.withoutMatched(search.items)
		search.work += r.cost()
		return
	}
	items := r.withoutMatched(slices.DeleteFunc(r.unmatched, r.namesUnknownClient))
	for _, item := range r.withoutMatchedElsewhere(items) {
		r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, item.line,
			fmt.Errorf("subject=: %.40q matches nothing in the whole lesson", item.text)})
	}
}

// namesUnknownClient reports whether checkSubjectClients makes the item an error.
func (r *runner) namesUnknownClient(item subjectItem) bool {
	return slices.ContainsFunc(slices.Concat(item.Clients, item.Transactions),
		func(name string) bool { return !slices.Contains(r.names, name) })
}

// withoutMatched removes the items that match something at any step of this run.
func (r *runner) withoutMatched(items []subjectItem) []subjectItem {
	items = slices.DeleteFunc(items, func(item subjectItem) bool {
		return slices.ContainsFunc(r.clients, item.HasClient) || item.isIn(r.player.World())
	})
	if len(items) == 0 {
		return nil
	}
	walk := r.player.Timeline().Walk()
	for n := 1; n <= walk.Len() && len(items) > 0; n++ {
		w, events := walk.World(n), walk.Step(n).Events
		items = slices.DeleteFunc(items, func(item subjectItem) bool {
			return item.isHeld(w) || item.isAppended(w, events)
		})
	}
	return items
}

// withoutMatchedElsewhere removes the items that match in another variant, or with another listed
// value of one parameter: one subject= serves them all. It gives up after the work of one lesson.
func (r *runner) withoutMatchedElsewhere(items []subjectItem) []subjectItem {
	if len(items) == 0 {
		return nil
	}
	other, search := *r.Lesson, &subjectSearch{items: items}
	other.search = search
	for _, choice := range r.otherChoices() {
		_, err := other.Play(choice.ID, choice.Set)
		if len(search.items) == 0 || search.work > workMax || errors.Is(err, ErrTooSlow) {
			break
		}
	}
	return search.items
}

// otherChoices lists the variants and values that a reader can switch to, as arguments of Play.
func (r *runner) otherChoices() (choices []Variant) {
	for _, v := range r.Lesson.Variants {
		if v.ID != r.Variant.ID {
			choices = append(choices, Variant{ID: v.ID})
		}
	}
	for _, p := range r.Lesson.Params {
		for _, value := range p.Values {
			choices = append(choices,
				Variant{ID: r.Variant.ID, Set: []Setting{{Name: p.Name, Value: value}}})
		}
	}
	return choices
}
