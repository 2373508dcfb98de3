package migrate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"highwater/book/lesson"
	"highwater/book/link"
)

// Link returns today's form of a link whose key lesson is set. find returns the lesson that the
// caller has for an id, or nil: a user's own file keeps its names, even under an id of the book.
// With an error comes as much of the link as could be read.
func Link(l link.Link, find func(id string) *lesson.Lesson) (link.Link, error) {
	if of := l.Get("of"); of != "" && l.Get("lesson") == lesson.LinesID { // a moment, as lines
		l, err := Link(l.With("lesson", of).Without("of"), find)
		if l.Get("lesson") != lesson.LinesID {
			l = l.With("of", l.Get("lesson")).With("lesson", lesson.LinesID)
		}
		return l, err
	}
	version, err := versionOf(l)
	base := cmp.Or(find(l.Get("lesson")), find(Successor(l.Get("lesson"))))
	journal, isFormer := repacked(l.Get("j"))
	if isFormer {
		l = l.With("j", journal)
		if err == nil && version < firstWithPlainJournal {
			l, err = withJournal(l, version)
		}
		l, err = withFormerDefaults(l, err)
	}
	if version < firstWithKafkasDefaults {
		l = withFormerMoves(l, base)
	}
	if isFormer {
		l = withTodaysSteps(l, firstWithPlainJournal)
	} else if version == lastWithEveryRetry || version == lastWithSilentMembers {
		l = withTodaysSteps(l, version)
	}
	l = withFormerHistory(l)
	step, _ := strconv.Atoi(l.Get("at"))
	if step > 0 && l.Get("j")+l.Get("history") == "" { // versions 1 and 2 counted from the start
		l = l.With("at", "~"+l.Get("at"))
	}
	l = withCurrentParts(l).Without("v")
	if isOwn(find(l.Get("lesson"))) {
		return l, err
	}
	l, gameErr := withFormerMachine(l, version)
	if 0 < version && version <= lastWithSilentMembers {
		l = withFormerSteps(l)
	}
	placed, _ := Place(l)
	if find(placed.Get("lesson")) == nil && find(l.Get("lesson")) != nil {
		// Its scene has moved to a lesson that this page has not loaded.
		placed, _ = Place(l.Without("scene", "from", "to", "at"))
	}
	return placed, cmp.Or(err, gameErr)
}

// isOwn reports whether a lesson is a user's file. A site publishes those beside the book's, and
// there only a name that the book has dropped makes the difference matter.
func isOwn(l *lesson.Lesson) bool {
	if l == nil {
		return false
	}
	gone := sections()[l.ID]
	hasGoneName := func(b lesson.Block) bool {
		named := declaration.FindStringSubmatch(b.Text)
		return named != nil && gone.successor(cmp.Or(named[1], "stop"), named[2]) != nil
	}
	return l.Limited() || Successor(l.ID) != l.ID ||
		gone != nil && slices.ContainsFunc(l.Blocks, hasGoneName)
}

// declaration finds the name of a scene, a variant or a stop.
var declaration = regexp.MustCompile(`^(?:(scene|variant) |(?:say|ask|sandbox) at=)(\S+)`)

// versionOf is 0 for a link that does not say. Journals have said it since version 6, and games
// since version 10.
func versionOf(l link.Link) (int, error) {
	if l.Get("v") == "" {
		return 0, nil
	}
	version, err := strconv.Atoi(l.Get("v"))
	if err != nil || version < 1 {
		return 0, fmt.Errorf("v=%.24s: expected the number of a version", l.Get("v"))
	}
	return version, nil
}
