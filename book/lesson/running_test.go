package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const liveScenario = `lesson id=live screen=cluster clock=running
en: Live

variant first challenge
en: First

cluster brokers=2
topic t replicas=2
producer p
sandbox at=free
en: Go.

remedy safe damage=(total.lost>0) producer=(acks=all)
en: Safe
because en: It waits.

task lose until=(total.lost>0) remedy=safe
en: Lose it.

feedback task=(lose) given=(event leader t-0)
en: Broker {t-0.leader} has it.
`

func playText(text string) (*Run, error) {
	l, err := Load("f", []byte(text))
	if err != nil {
		return nil, err
	}
	return l.Play("", nil)
}

func TestLiveScenarioDeclarations(t *testing.T) {
	r, err := playText(strings.Replace(liveScenario, "because en", "because\u00a0en", 1))
	require.NoError(t, err)
	assert.True(t, r.Lesson.ClockRuns)
	assert.True(t, r.Variant.Challenge)
	require.Len(t, r.Stops[0].Remedies, 1)
	assert.Equal(t, []Setting{{"acks", "all"}}, r.Stops[0].Remedies[0].Producer)
	assert.Equal(t, "It waits.", r.Stops[0].Remedies[0].Explanation.RU)
}

func TestBadDeclarationsNameTheirCause(t *testing.T) {
	tail := liveScenario[strings.Index(liveScenario, "sandbox at"):]
	tasks := liveScenario[strings.Index(liveScenario, "task lose"):]
	for _, c := range [][3]string{
		{"screen=cluster", "screen=replicas", "f:1: clock=running needs screen=cluster"},
		{"clock=running", "clock=runing", "did you mean running"},
		{" clock=running", "", "f:4: a challenge needs clock=running"},
		{" clock=running", "", "f:13: a remedy needs clock=running"},
		{"producer p\n", "say at=a\nen: A\n\n", "f:9: a lesson with clock=running has one stop"},
		{"remedy safe", "sandbox at=b\nen: B\n\nremedy safe", "f:13: a lesson with clock=running"},
		{"remedy safe", "kill b1\nremedy safe", "f:13: with clock=running, commands go before"},
		{tail, "", "f:1: the lesson has no stop; add sandbox at=NAME"},
		{"cluster brokers=2\ntopic t replicas=2\nproducer p\n" + tail, "sandbox at=a\nen: A\n",
			"f:1: clock=running needs a cluster"},
		{tasks, "", "f:1: challenge first has no task"},
		{"sandbox at=free\nen: Go.\n\n", "", "a remedy must follow a sandbox stop"},
		{" producer=(acks=all)", "", "f:13: a remedy needs settings"},
		{"(acks=all)", "(acks)", "f:13: producer=(acks): expected NAME=VALUE"},
		{"(acks=all)", "()", "expected NAME=VALUE"},
		{"(acks=all)", "(acks=all retries=3)", "separated by commas"},
		{"(acks=all)", "(acks=2)", "f:13: producer=: "},
		{"(acks=all)", "(enable.idempotenc=true)", "enable.idempotenc"},
		{"producer=(acks=all)", "topic=(min.insync.replicas=0)", "f:13: topic=: "},
		{"producer=(acks=all)", "topic=(min.insync.replica=2)", "min.insync.replica"},
		{"producer=(acks=all)", "cluster=(compaction=best)", "f:13: cluster=: "},
		{"because en: It waits.\n", "", "f:13: a remedy needs its explanation"},
		{"damage=(total.lost>0)", "damage=(total.gone>0)", `f:13: fact "total.gone"`},
		{"damage=(total.lost>0)", "damage=(total.lost>0 or b9.leo>0)", `f:13: there is no "b9"`},
		{"damage=(total.lost>0)", "damage=()", "f:13: condition"},
		{"task lose", "remedy safe damage=(clock>1s) topic=(segment.ms=1)\nen: A\nbecause en: B\n\n" +
			"task lose", `f:17: duplicate remedy "safe"`},
		{"remedy=safe", "remedy=save", `f:17: remedy=: no remedy "save" is declared above`},
		{"task=(lose)", "task=(loose)", `f:20: task=: no task "loose" is declared above; did you`},
		{"leader t-0)", "leader t-1)", `f:20: event leader: "t-1" is not a node`},
		{"{t-0.leader}", "{t-0.boss}", `f:20: fact "t-0.boss"`},
		{"en: Broker {t-0.leader} has it.\n", "", `f:20: "feedback" needs a ru: or en: text`},
	} {
		require.Contains(t, liveScenario, c[0])
		_, err := playText(strings.Replace(liveScenario, c[0], c[1], 1))
		assert.ErrorContains(t, err, c[2], "%q instead of %q", c[1], c[0])
	}
}

func TestOlderFilesMayUseTheNewWords(t *testing.T) {
	r, err := playText(`lesson id=old screen=stage
en: Old

param challenge is=no
en: Harder

variant challenge challenge=yes
en: Hard

cluster
say at=a
en: It gives
feedback and a
remedy for $challenge.
`)
	require.NoError(t, err)
	assert.False(t, r.Variant.Challenge)
	assert.Equal(t, "It gives feedback and a remedy for yes.", r.Stops[0].Say.EN)
}
