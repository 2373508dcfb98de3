package ledger

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
)

var order = ID{Key: "alice", Value: "41"}

func TestAResultIsSavedWhenItsWorkIsDone(t *testing.T) {
	l := Results{IsKept: true, InWork: []Result{{At: second(1)}, {ID: order, At: second(2)}}}
	l.Save(second(1))
	assert.Equal(t, second(2), l.NextSave())
	assert.True(t, l.Lacks(&Send{ID: order}))
	l.Save(second(2))
	assert.Equal(t, api.Never, l.NextSave())
	assert.False(t, l.Lacks(&Send{ID: order}))
}

func TestARepeatHasTheSameIDAndARereadTheSamePlaceToo(t *testing.T) {
	for _, want := range []Result{
		{ID: order, IsRepeat: true, IsReread: true},
		{ID: order, Offset: 1, IsRepeat: true},
		{ID: order, Partition: 1, IsRepeat: true},
		{ID: ID{Key: "alice", Value: "42"}},
		{ID: ID{Key: "bob", Value: "41"}},
	} {
		next := Result{ID: want.ID, Partition: want.Partition, Offset: want.Offset}
		l := Results{IsKept: true, InWork: []Result{{ID: order}, next}}
		l.Save(second(1))
		assert.Equal(t, []Result{{ID: order}, want}, l.Saved)
	}
}

func TestAForgottenResultIsNotMissed(t *testing.T) {
	l := Results{IsKept: true, InWork: []Result{{ID: order, At: second(2)}}}
	for i := range resultsMax {
		l.InWork = append(l.InWork, Result{ID: ID{Value: strconv.Itoa(i)}, At: second(3)})
	}
	l.Save(second(3))
	assert.Len(t, l.Saved, resultsMax)
	assert.False(t, l.Lacks(&Send{ID: order, TakenAt: second(1)}))
	assert.True(t, l.Lacks(&Send{ID: order, TakenAt: second(4)}))
}
