package migrate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/migrate"
)

func TestSavedGamesGetTodaysNamesAndNoneIsLost(t *testing.T) {
	assert.Equal(t, map[string]string{
		"replication/machine-acks":                  "moves=1s",
		"/c#/post.md#ui=bare&lesson=a&set.rate=1/s": "moves=2s",
		"/post.md#lesson=a":                         "moves=3s",
		"/post.md#lesson=a&v=11":                    "moves=4s",
	}, migrate.DesktopGames(map[string]string{
		"replication/machine-acks":                         "moves=1s",
		"/c#/post.md#ui=bare&lesson=a&v=11&set.rate=1%2Fs": "moves=2s",
		"/post.md#lesson=a":                                "moves=3s",
		"/post.md#lesson=a&v=11":                           "moves=4s",
	}))
}
