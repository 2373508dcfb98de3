package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func drawnWords(f *draw.Frame) (words []string) {
	for _, op := range f.Ops {
		if op.Text != "" {
			words = append(words, strings.TrimSpace(op.Text))
		}
	}
	return words
}

func clickTargets(f *draw.Frame) map[string]draw.Box {
	boxes := map[string]draw.Box{}
	for _, h := range f.Hits {
		boxes[h.Line] = h.Box
	}
	return boxes
}

func TestTheSandboxGridSpeaksTheBooksLanguageAndHasAllItsMenus(t *testing.T) {
	s := operate(t, "pause")
	words := drawnWords(s.Frame(1040, 640))
	count := func(word string) int {
		return len(slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w != word }))
	}
	assert.Equal(t, 3, count("high watermark"), "one for each partition")
	assert.Equal(t, 8, count("carol"), "on three replicas, and in a consumer")
	assert.GreaterOrEqual(t, count("OK"), 5)
	f := s.Frame(1040, 640)
	others := slices.DeleteFunc(slices.Clone(f.Ops), func(op draw.Op) bool {
		return op.Text == "" || f.Groups[op.Group].Role == draw.RoleRecord
	})
	assert.LessOrEqual(t, len(others), 40, "the words beside the records")
	targets := clickTargets(s.Frame(1040, 640))
	for object := range strings.FieldsSeq("shop b3 cluster:1 partition:orders-2 orders-0/b2 " +
		"orders-0/b2/1 group:billing billing-2 link:shop/b1") {
		assert.Contains(t, targets, "select "+object)
	}
	assert.NotContains(t, targets, "picture")
	perform(t, s, "picture")
	assert.Contains(t, clickTargets(s.Frame(1040, 640)), "picture", "the way back")
	assert.Subset(t, drawnWords(s.Frame(1040, 640)), []string{"HW 2", "commit", "acks=all"})
}

func TestDamageShowsItsPartitionAndALinkShowsTheSame(t *testing.T) {
	s := operate(t, "wait 10s; pause")
	assert.ErrorContains(t, s.Do("view damage"), "no such partition")
	for _, c := range []struct{ move, partitions, button string }{
		{"poll billing-1 rewind; wait 5s", "1", "view damage partition:orders-0"},
		{"view damage partition:orders-0", "0", "view cluster"},
		{"view cluster", "012", "view damage"},
		{"view damage", "1", "view cluster"},
		{"restart shop acks=1; wait 3s; split brokers=(b3); wait 20s", "2", "select split:1"},
		{"rewind 20s", "012", "select b1"},
	} {
		perform(t, s, c.move+"; pause")
		for _, session := range []*Session{s, requireLinkReopens(t, s)} {
			for _, size := range []draw.Pt{{X: 1040, Y: 640}, {X: 390, Y: 480}} {
				targets, shown := clickTargets(session.Frame(size.X, size.Y)), ""
				for n := range 3 {
					if !targets["select partition:orders-"+itoa(n)].Empty() {
						shown += itoa(n)
					}
				}
				assert.Equal(t, c.partitions, shown, c.move)
				assert.False(t, targets[c.button].Empty(), "%s %v", c.move, size)
			}
		}
	}
}

func TestTheTimeBarPinsMovesAndDamage(t *testing.T) {
	s := operate(t, "incident lose-writes; pause")
	assert.Regexp(t, `^lost\|restart\|network split\|`,
		strings.Join(drawnWords(s.Frame(1040, 640)), "|"))
}

func TestAWindowSaysTheOutcomeOnce(t *testing.T) {
	s := open(t, Options{Start: sandboxLesson})
	perform(t, s, "incident lose-writes; pause")
	for _, size := range []draw.Pt{{X: 1280, Y: 720}, {X: 760, Y: 700}} {
		text := strings.Join(drawnWords(s.Frame(size.X, size.Y)), " ")
		text = strings.Join(strings.Fields(text), " ")
		assert.Equal(t, 1, strings.Count(text, "the old leader accepted"), text)
		assert.Equal(t, 1, strings.Count(text, "10 records lost")+
			strings.Count(text, "10 acknowledged records")+strings.Count(text, "Lost 10"), text)
	}
}

func TestBrokersStayRowsAtAnyHeight(t *testing.T) {
	for _, moves := range []string{"pause", "incident kill-leader", "incident lose-writes"} {
		s := operate(t, moves)
		for _, height := range []float32{280, 420, 700} {
			targets := clickTargets(s.Frame(680, height))
			assert.Less(t, targets["select b1"].Y, targets["select b2"].Y, "%s %v", moves, height)
		}
	}
}
