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

func TestTheFormerWordForAClusterStillRenamesIt(t *testing.T) {
	for _, c := range []struct{ rename, text, want string }{
		{"word:site=region", "Cluster A copies to cluster B.", "Region A copies to region B."},
		{"word:site=region", "Cluster Mirroring, `cluster A`", "Cluster Mirroring, `cluster A`"},
		{"word:site=region word:cluster=farm", "Cluster A is a cluster", "Region A is a farm"},
		{"word:площадка=регион", "Кластер\u00a0A", "Регион\u00a0A"},
		{"word:площадк=стойк", "Кластер B, в кластере A", "Стойка B, в стойке A"},
		{"word:площадк=стойк", "из кластера A в кластер B", "из стойки A в стойку B"},
		{"word:log=journal", "Cluster A", "Cluster A"},
	} {
		assert.Equal(t, c.want, Pairs("").With(c.rename).Respell(c.text), c.rename)
	}
}
