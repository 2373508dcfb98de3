package lesson

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"golang.org/x/text/encoding/unicode"
	"highwater/core/api"
)

const draft = `lesson id=draft screen=stage
ru: Черновик

# No expected output.
cluster
topic orders
producer shop linger.ms=0
produce shop orders count=2

say at=sent
ru: Заказов по $5:
  {b1.leo}

ask at=guess
ru: Сколько сегментов?
* ru: Один
- ru: Два
because ru: Записи маленькие.
`

func loadAndPlay(src string) (*Run, error) {
	l, err := Load("x", []byte(src))
	if err != nil {
		return nil, err
	}
	return l.Play("", nil)
}

func TestOneLanguageAndNoOutputAreEnough(t *testing.T) {
	for _, lang := range []string{"ru", "en"} {
		r, err := loadAndPlay(strings.ReplaceAll(draft, "ru:", lang+":"))
		require.NoError(t, err)
		assert.Equal(t, lang, r.Lesson.Language())
		assert.Equal(t, Say{"Заказов по $5: 2", "Заказов по $5: 2"}, r.Stops[0].Say)
		assert.Equal(t, Answer{Say{"Один", "Один"}, true}, r.Stops[1].Ask.Answers[0])
	}
}

func TestHowAFileIsSavedMakesNoDifference(t *testing.T) {
	shipped, err := os.ReadFile(folder + "/reorder.lesson")
	require.NoError(t, err)
	for _, clean := range []string{draft, string(shipped)} {
		want, err := Parse("x", []byte(clean))
		require.NoError(t, err)
		forms := []string{"\ufeff" + clean}
		for _, ending := range []string{"\r\n", "\r", " \t\n", "\u00a0\r\n"} {
			forms = append(forms, strings.ReplaceAll(clean, "\n", ending))
		}
		for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
			wide, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(clean)
			require.NoError(t, err)
			forms = append(forms, wide, wide[2:])
		}
		for i, form := range forms {
			got, err := Parse("x", []byte(form))
			require.NoError(t, err, "form %d", i)
			require.Equal(t, want, got, "form %d", i)
		}
	}
}

var errorPosition = regexp.MustCompile(`(?m)^x:\d+`)

func TestAllErrorsAreReportedTogether(t *testing.T) {
	for want, edits := range map[string][]string{
		"x:6 x:8 x:14": {"topic", "topik", "count=2", "count=two", "* ru", "- ru"},
		"x:8 x:10":     {"shop orders", "shpo orders", "b1.leo", "b7.leo"}, // found while playing
	} {
		_, err := loadAndPlay(strings.NewReplacer(edits...).Replace(draft))
		require.IsType(t, &Error{}, err)
		assert.Equal(t, strings.Fields(want), errorPosition.FindAllString(err.Error(), -1))
	}
}

func TestLoadEnforcesLimits(t *testing.T) {
	numbered := func(format string, n int) (text string) {
		for i := range n {
			text += fmt.Sprintf(format, i)
		}
		return text
	}
	for want, src := range map[string]string{
		"has no stop":             head + "cluster",
		"stops: at most 100":      draft + numbered("\nsay at=s%d\nen: A\n", stopsMax),
		"variants: at most 32":    draft + numbered("\nvariant v%d\nen: A\n", variantsMax+1),
		"at most 2000 characters": draft + "\nsay at=a\nen: " + strings.Repeat("a", captionMax+1),
		"stopped after 50 errors": draft + numbered("\nwrong%d", 2*problemsMax),
		"too long to simulate": draft + "\nalter orders segment.bytes=1048576 retention.ms=1\n" +
			strings.Repeat("produce shop orders count=20 size=900000\nwait 10m\n", 100),
		"with jump": head + "cluster brokers=3\ntopic t\nproducer p transactional.id=p\n" +
			"traffic p t every=10ms\nwait 300d",
	} {
		_, err := loadAndPlay(src)
		assert.ErrorContains(t, err, want)
	}
}

func TestTheLimitStopsACommandThatKeepsTheCleanerBusy(t *testing.T) {
	l, err := LoadHistory("history", []byte("cluster brokers=3\n"+
		"topic t replicas=3 cleanup.policy=compact segment.ms=1 min.cleanable.dirty.ratio=0\n"+
		"producer p\nproduce p t count=10000 key=k%d value=v every=1min"))
	require.NoError(t, err)
	const aTenthOfTheWrites = 1000 * 60 * api.Second
	_, err = l.PlayWhile(func(now api.Time) bool { return now < api.Start.Add(aTenthOfTheWrites) })
	assert.ErrorIs(t, err, ErrTooSlow)
}

func FuzzLoad(f *testing.F) {
	f.Add(draft)
	f.Add("\xff\xfel\x00e\x00")
	f.Add(head + "param a is=1\nen: A\nwhen a=1\n\ncluster \\\n brokers=$a\n----\n----\n\n----\n")
	f.Fuzz(func(t *testing.T, src string) {
		r, err := loadAndPlay(src)
		if err != nil {
			require.Regexp(t, errorPosition, err.Error())
			return
		}
		require.NotEmpty(t, r.Stops)
		saved, err := loadAndPlay(strings.ReplaceAll(Normalize([]byte(src)), "\n", " \r\n"))
		require.NoError(t, err)
		require.Equal(t, r.Stops, saved.Stops)
	})
}
