package site

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/i18n"
)

func TestTheTextsOfOneLanguageSayTheSameInLessRoom(t *testing.T) {
	both, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	for _, lang := range []i18n.Lang{i18n.EN, i18n.RU} {
		source := textsIn(string(lang), assets.Texts)
		assert.Less(t, len(source), len(assets.Texts)*3/4)
		one, err := i18n.Parse(source)
		require.NoError(t, err)
		for _, key := range both.Keys() {
			require.Equal(t, both.Say(lang, key, "n", 5), one.Say(lang, key, "n", 5))
			require.NotEqual(t, "["+key+"]", one.Say(i18n.EN, key))
		}
	}
}
