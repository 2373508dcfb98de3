//go:build full

package forecast

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnyTopicGetsSoundAnswersOrAReason(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 200 {
		topic := extremeTopic(t, random)
		result, err := topic.Forecast()
		if err != nil {
			require.IsType(t, &Error{}, err)
			continue
		}
		for _, q := range result.Questions {
			for _, a := range q.Answers {
				checkAnswer(t, topic, a)
				for _, typical := range a.Typical {
					checkAnswer(t, topic, typical)
					checkTypical(t, topic.steady(), a, typical)
				}
			}
		}
	}
}
