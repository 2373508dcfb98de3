package rank

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSynonymLinesThatShareAWordMerge(t *testing.T) {
	x, err := New("same: lag лаг\nsame: backlog лаг")
	require.NoError(t, err)
	assert.Equal(t, []string{"backlog", "backlog"}, []string{x.Term("lag"), x.Term("лаг")})
	_, err = New("retention: ttl")
	assert.ErrorContains(t, err, "unknown kind of line")
}

func TestWordsThatMeetInOnePlaceOutrankScatteredOnes(t *testing.T) {
	x, err := New(Vocabulary)
	require.NoError(t, err)
	for _, document := range [][]string{{"slow", "leader"}, {"old key", "slow leader"}, {"disk"}} {
		owner := len(x.Owners)
		for _, text := range document {
			x.AddPlace(owner)
			x.AddHeading(QuestionWeight, text)
		}
	}
	x.Finish()
	var places []int
	for _, match := range x.Rank(Words("Почему медленный лидер?")) {
		places = append(places, match.Place)
	}
	assert.Equal(t, []int{3, 0}, places)
}

func TestANumberCountsOnlyWithItsName(t *testing.T) {
	x, err := New(Vocabulary)
	require.NoError(t, err)
	for i, text := range []string{"Broker 1 runs 3.9.1 for 1000ms", "KIP-1279, acks=0", "KIP-98"} {
		x.AddPlace(i)
		x.AddHeading(TitleWeight, text)
	}
	x.Finish()
	for _, query := range []string{"1,2,3", "9", "100", "1279", "1.2.3"} {
		assert.Empty(t, x.Rank(Words(query)), query)
	}
	assert.Equal(t, x.Rank(Words("broker")), x.Rank(Words("broker 1")))
	for query, want := range map[string]int{"3.9.1": 0, "kip 1279": 1, "KIP-98": 2} {
		assert.Equal(t, want, x.Rank(Words(query))[0].Place, query)
	}
}
