package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/text/amount"
	"highwater/viz/form"
)

func TestAProducersFormTakesAnyValueForThatProducer(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson sandbox", "variant producer")
	choose(t, s, "shop", "client-settings")
	do(t, s, "tune retries=(10 000 000)", "tune request.timeout.ms=(400 s)")
	w := s.playhead.World()
	assert.EqualValues(t, 10_000_000, w.Producer("shop").Client.Config.Retries)
	assert.EqualValues(t, 400_000, w.Producer("shop").Client.Config.RequestTimeoutMS)
	assert.EqualValues(t, 5000, w.Producer("checkout").Client.Config.RequestTimeoutMS)
	assert.Contains(t, s.caption(), "duplicate and reorder")

	require.Error(t, s.Do("tune delivery.timeout.ms=(1 s)"))
	assert.Contains(t, s.Status().Form.Problem, "linger.ms + request.timeout.ms")
	do(t, s, "kill b1")
	assert.Nil(t, s.Status().Form)
	assert.Error(t, s.Do("tune acks=1"))
}

func TestAProducersFormGivesTheCaptionBack(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson basics-replicas", "seek stop=setting")
	caption := s.caption()
	do(t, s, "tune shop")
	require.NotEqual(t, caption, s.caption())
	s.Key("Escape")
	assert.Equal(t, caption, s.caption())
	do(t, s, "seek stop=copied", "tune shop", "seek stop=setting")
	assert.Equal(t, caption, s.caption())
	for _, move := range []string{"step", "back", "end", "begin"} {
		do(t, s, "seek stop=copied", "tune shop", move)
		assert.Nil(t, s.producerForm(), move)
	}
}

func TestEverySceneOfAProducersAnswerOpens(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	for _, text := range []string{"", "acks:0", "acks:1,retries:5,retry.backoff.ms:0",
		"request.timeout.ms:0,delivery.timeout.ms:5,retry.backoff.max.ms:0",
		"request.timeout.ms:24d,retry.backoff.ms:1h,retry.backoff.max.ms:1h"} {
		values, err := form.Producer{}.With(forecast.Entries(text))
		require.NoError(t, err)
		answer := values.Answer(amount.EN)
		for _, part := range append(answer.Parts, form.Part{Scene: answer.Scene}) {
			if part.Scene != nil {
				require.NoError(t, s.OpenLink(part.Scene.Link), text)
				assert.Contains(t, part.Scene.Link, "&at="+s.Status().Stop+"&")
			}
		}
	}
}
