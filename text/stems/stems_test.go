package stems

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyTheBeginningOfAWordOfProseIsRespelled(t *testing.T) {
	pairs := Pairs("").With("a=b, word:компакци=компактаци").With("word:Log=word:logbook")
	for text, want := range map[string]string{
		"Компакция до компакции.":       "Компактация до компактации.",
		"a log, two logs and a logbook": "a logbook, two logbooks and a logbook",
		"`log` {log} log.dirs backlog":  "`log` {log} log.dirs backlog",
	} {
		assert.Equal(t, want, pairs.Respell(text))
	}
}
