package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// playSubject plays outcomeScene, which writes offsets 0 to 2, with commands around one stop.
func playSubject(t *testing.T, before, items, after string, own ...Setting) *Run {
	text := outcomeScene + before + "\nsay at=a subject=(" + items + ")\nen: A.\n\n" + after
	l, err := Load("x", []byte(text))
	require.NoError(t, err)
	run, err := l.Play("", own)
	require.NoError(t, err)
	return run
}

func TestASubjectThatMatchesNothingIsAWarning(t *testing.T) {
	for _, item := range []string{"key:alcie", "key:alice=101", "offset:3", "offset:7..9",
		"segment:1", "txn:app", "client:accounts"} {
		run := playSubject(t, "", "key:bob, "+item, "")
		assert.Empty(t, run.Failed, item)
		if assert.Len(t, run.Warnings, 1, item) {
			assert.Equal(t, 13, run.Warnings[0].Line)
			assert.ErrorContains(t, run.Warnings[0], `"`+item+`" matches nothing`)
		}
	}
}

func TestASubjectMayMatchAtAnyStep(t *testing.T) {
	const (
		carol  = "produce app accounts records=(carol=3)\n"
		expire = "alter accounts retention.ms=1000\nwait 1h\n"
		bank   = "producer bank transactional.id=bank\ntxn bank init\ntxn bank begin\n" +
			"produce bank accounts records=(dan=4)\n"
	)
	for name, c := range map[string]struct{ before, items, after string }{
		"there at the stop": {"", "key:alice=100, offset:2..9, segment:0, client:app, all", ""},
		"written later":     {"", "key:carol, offset:3", carol},
		"deleted earlier":   {expire, "key:alice, offset:0, segment:0, segment:3", ""},
		"between two stops": {"", "key:carol=3, segment:4", carol + expire + carol + expire},
		"never appended":    {"kill b1\nsend app accounts records=(eve=5)\n", "key:eve", ""},
		"another value":     {"", "key:alice=200", ""},
		"a transaction":     {"", "txn:bank, client:bank", bank},
	} {
		assert.Empty(t, playSubject(t, c.before, c.items, c.after).Warnings, name)
	}
}

func TestAnUnknownClientIsReportedOnce(t *testing.T) {
	run := playSubject(t, "", "client:ap, txn:ap", "")
	assert.Len(t, run.Failed, 2)
	assert.Empty(t, run.Warnings)
}

func TestSubjectsAreNotCheckedWithTheReadersValues(t *testing.T) {
	assert.Empty(t, playSubject(t, "", "key:alcie", "", Setting{"value", "200"}).Warnings)
}
