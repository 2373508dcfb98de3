package chapters

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/publish/article"
)

// Each moment costs a screen: the harm, the fix, and at most one that explains them.
func TestASceneHasFewMomentsAndTheSameInBothLanguages(t *testing.T) {
	const usualMost = 3
	most := map[string]int{"deleted-comes-back/key-returns": 4}
	forEachChapter(t, func(t *testing.T, name string) {
		english, russian := readChapter(t, name, "en"), readChapter(t, name, "ru")
		for i, f := range english.Figures {
			if f.Scene() == "" {
				continue
			}
			assert.NotEmpty(t, f.Moments, f.Scene())
			assert.LessOrEqual(t, len(f.Moments), max(most[f.Scene()], usualMost), f.Scene())
			assert.Equal(t, withoutTerms(f.Moments), withoutTerms(russian.Figures[i].Moments))
		}
	})
}

func withoutTerms(moments []article.Moment) (list []article.Moment) {
	for _, m := range moments {
		m.Terms = nil
		list = append(list, m)
	}
	return list
}
