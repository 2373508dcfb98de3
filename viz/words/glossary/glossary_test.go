package glossary

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/i18n"
)

func load(t *testing.T, lang i18n.Lang) Glossary {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return Load(texts, lang)
}

func TestFind(t *testing.T) {
	for _, c := range []struct {
		lang i18n.Lang
		text string
		want []string
	}{
		{i18n.EN, "The high watermark (HW) is 3.", []string{"hw=high watermark", "hw=HW"}},
		{i18n.EN, "The last stable offset.", []string{"lso=last stable offset"}},
		{i18n.EN, "Two Segments", []string{"segment=Segments"}},
		{i18n.EN, "Set segment.ms or `the segment`", nil},
		{i18n.EN, "It is high. Watermark", nil},
		{i18n.RU, "Перед компакцией в сегментах", []string{"compaction=компакцией",
			"segment=сегментах"}},
	} {
		var got []string
		for _, m := range load(t, c.lang).Find(c.text) {
			got = append(got, m.Entry.ID+"="+c.text[m.Start:m.End])
		}
		assert.Equal(t, c.want, got, c.text)
	}
}

func TestEveryTermIsFoundByItsName(t *testing.T) {
	for _, lang := range i18n.Langs() {
		g := load(t, lang)
		require.NotEmpty(t, g)
		for _, e := range g {
			assert.NotEmpty(t, e.Definition, e.ID)
			if found := g.Find(e.Name); assert.NotEmpty(t, found, e.Name) {
				assert.Equal(t, e.ID, found[0].Entry.ID)
			}
		}
	}
}
