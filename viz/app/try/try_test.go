package try_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
)

// TestStories reads "try LESSON/SCENE [KEYS]", with a command on each line of the input.
func TestStories(t *testing.T) {
	const file = "testdata/stories.txt"
	datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
		keys := ""
		for _, arg := range d.CmdArgs[1:] {
			keys += "&" + arg.String()
		}
		s := figure(t, d.CmdArgs[0].Key, keys)
		for _, line := range strings.Split(d.Input, "\n") {
			if s.Do(line) != nil {
				return "refused: " + strings.ReplaceAll(s.Status().Console.Error, "\u00a0", " ")
			}
		}
		return printed(tried(t, s, "pause"))
	})
}

func TestClosingATryBringsTheSceneBackAsItWas(t *testing.T) {
	s := figure(t, "leader-change/early-ok", "&set.acks=all&at=answered")
	require.NoError(t, s.Do(app.TryOffersLine))
	before := s.FigureReport()
	tried(t, s, "again do=(kill b2)")
	tried(t, s, "again min.insync.replicas=3")
	require.NoError(t, s.Do("steps on"))
	require.NoError(t, s.Do(app.TryCloseLine))
	assert.Equal(t, before, s.FigureReport())
}

func TestATryHasALinkAndOpensInTheSandbox(t *testing.T) {
	for _, line := range []string{"again replication.factor=1", "again do=(kill b2) at=answered",
		"again whatif=one-copied"} {
		s := figure(t, "leader-change/early-ok", "")
		result := tried(t, s, line)
		end := s.Tried().Run.Timeline

		opened := session(t, source(t, "leader-change"))
		require.NoError(t, opened.OpenLink(s.Link()), line)
		assert.Equal(t, result, tried(t, opened, "pause"), line)

		require.NoError(t, s.Do(result.Parting.Line), line)
		require.NoError(t, opened.OpenLink(s.Link()), line)
		assert.Equal(t, s.FigureReport().Caption, opened.FigureReport().Caption, line)

		lines := session(t, source(t, "leader-change"))
		require.NoError(t, lines.OpenLink(result.Sandbox), line)
		history := lines.History().Timeline
		assert.Equal(t, end.World(end.Len()).Hash(), history.World(history.Len()).Hash(), line)
	}
}

func TestAnImpossibleMoveIsSaidAtItsMoment(t *testing.T) {
	s := figure(t, "leader-change/early-ok", "&at=answered")
	tried(t, s, "again do=(kill b1)")
	var lines []string
	for _, stop := range s.FigureReport().Stops {
		lines = append(lines, strings.ReplaceAll(stop.Title, "\u00a0", " "))
	}
	assert.Contains(t, lines, "The scene's command kill b1 no longer applies.")
}

func TestATryHasNoSentenceOfTheSceneAsTold(t *testing.T) {
	s := figure(t, "idempotence/number", "")
	told := s.FigureReport().Stops
	tried(t, s, "again acks=1")
	for _, stop := range s.FigureReport().Stops {
		require.NoError(t, s.Do("seek stop="+stop.ID))
		assert.Empty(t, s.Status().Outcome, stop.ID)
		for _, own := range told {
			assert.NotEqual(t, own.Title, stop.Title)
		}
	}
}

const ownScene = `lesson id=own screen=producer
en: Own

cluster brokers=3
topic orders replicas=3
producer shop

scene write TRY

say at=before why=none
en: Before.

produce shop orders key=alice value=paid

say at=after why=none
en: After.
`

func ownFigure(t *testing.T, try string) *app.Session {
	s := session(t, app.Source{Name: "own.lesson", Text: strings.Replace(ownScene, "TRY", try, 1)})
	require.NoError(t, s.OpenLink("#ui=bare&lesson=own&scene=write"))
	require.NoError(t, s.Do(app.TryOffersLine))
	return s
}

func TestASceneOffersWhatItDeclaresOrElseWhatItsAnswerNames(t *testing.T) {
	for try, want := range map[string][]string{
		"": {"enable.idempotence true: false", "acks all: 0"},
		"try=(acks=all, acks=1, acks=0, linger.ms=1s)": {"acks all: 1 0", "linger.ms 5 ms: 1 s"},
	} {
		var got []string
		for _, setting := range ownFigure(t, try).FigureReport().Try.Settings {
			text := setting.Name + " " + setting.Present + ":"
			for _, value := range setting.Values {
				text += " " + value.Label
			}
			got = append(got, strings.ReplaceAll(text, "\u00a0", " "))
		}
		assert.Equal(t, want, got)
	}
}

func TestAnAuthorIsToldOfASettingThatCannotBeTried(t *testing.T) {
	assert.ErrorContains(t, ownFigure(t, "try=(acsk=1)").CheckTries(), "Did you mean `acks`?")
	assert.ErrorContains(t, ownFigure(t, "try=(max.poll.records=1)").CheckTries(), "no client")
}

func BenchmarkTry(b *testing.B) {
	for _, scene := range []string{"idempotence/number", "deleted-comes-back/key-returns",
		"failover/blackout"} {
		b.Run(scene, func(b *testing.B) {
			s := figure(b, scene, "")
			for b.Loop() {
				require.NoError(b, s.Do("again min.insync.replicas=3"))
			}
		})
	}
}

func TestASecretInALinksTryIsNeitherShownNorLinkedAgain(t *testing.T) {
	for _, text := range []string{"ssl.key.password=hunter2",
		"producer p ssl.key.password=hunter2"} {
		s := session(t, source(t, "leader-change"))
		err := s.OpenLink("#ui=bare&lesson=leader-change&scene=early-ok&again=" +
			url.QueryEscape(text))
		report, _ := json.Marshal(s.FigureReport()) // it has only plain values
		require.Contains(t, fmt.Sprint(err)+string(report), "ssl.key.password")
		assert.NotContains(t, fmt.Sprint(err)+string(report)+s.Link(), "hunter2")
	}
}

func TestEitherClusterCanBeSwitchedOff(t *testing.T) {
	s := figure(t, "first-mirror/lag", "")
	require.NoError(t, s.Do(app.TryOffersLine))
	offered := fmt.Sprint(s.FigureReport().Try.Faults)
	assert.Contains(t, offered, "outage begin on=1")
	assert.Contains(t, offered, "outage begin on=2")
}

func TestATryDoesNotCallMirrorMakerAProposal(t *testing.T) {
	s := figure(t, "offsets-mm2/rounding", "")
	tried(t, s, "again offset.lag.max=0")
	picture := s.Frame(720, 500).String()
	assert.Contains(t, picture, "played")
	assert.NotContains(t, picture, "KIP-1279")
}
