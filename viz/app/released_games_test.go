//go:build full

package app

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/explain/subject"
)

// playedGame is a row of games.json.
type playedGame struct {
	Link  string   `json:"link"`
	World int      `json:"world"`
	Won   int      `json:"won"`
	Cards []string `json:"cards"`
}

// playGame opens a link, and lets its tour come to an end.
func playGame(t *testing.T, link string) playedGame {
	s := open(t, Options{Chrome: Canvas})
	require.NoError(t, s.OpenLink(link+"&ui=bare&lang=en"))
	if strings.Contains(link, "&tour=on") {
		perform(t, s, "2m")
		require.True(t, s.Idle(), link)
	}
	played := playedGame{Link: link, Won: daresDone(s)}
	tones := map[subject.Tone]string{subject.Plain: "plain", subject.Good: "good",
		subject.Warn: "warn", subject.Bad: "bad"}
	for i, card := range boardOf(s).Cards {
		if card.Press.Chosen {
			played.World = i + 1
		}
		gravest := card.Rows[subject.Gravest(card.Rows)]
		harm := append([]string{tones[gravest.Tone]},
			regexp.MustCompile(`[1-9]\d*`).FindAllString(gravest.Text, -1)...)
		if card.Closed {
			harm = []string{"closed"}
		}
		played.Cards = append(played.Cards, strings.Join(harm, " "))
	}
	return played
}

func TestReleasedGamesPlayToTheirCards(t *testing.T) {
	noLesson := func(string) *lesson.Lesson { return nil }
	played := 0
	for _, release := range []string{"67625bfe", "8a5aeb5a", "a8dde53f"} {
		text, err := os.ReadFile("../../tests/testdata/released/" + release + "/games.json")
		require.NoError(t, err)
		var games []playedGame
		require.NoError(t, json.Unmarshal(text, &games))
		require.NotEmpty(t, games)
		for _, want := range games {
			l, err := migrate.Link(link.MustParse(want.Link), noLesson)
			require.NoError(t, err)
			if l.Has("moves") { // or else it is a former machine's, and has a result but no cards
				assert.Equal(t, want, playGame(t, want.Link))
				played++
			}
		}
	}
	assert.NotZero(t, played)
}
