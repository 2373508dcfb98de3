package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const pictureSetup = "lesson id=x screen=replicas\nru: Урок\n\ncluster\n\ntopic t\n\n"

func stopsOf(text string) ([]Stop, error) {
	l, err := Parse("x.lesson", []byte(pictureSetup+text))
	if err != nil {
		return nil, err
	}
	_, stops, err := l.Run("")
	return stops, err
}

func TestAStopDeclaresItsPicture(t *testing.T) {
	stops, err := stopsOf("say at=plain\nru: Раз.\n\n" +
		"say at=full focus=b1 show=(epochs, acks) hide=table keep=3..7\nru: Два.\n" +
		"note ru: LEO равен {b1.leo}\n")
	require.NoError(t, err)
	require.Equal(t, Picture{Show: []string{"epochs", "acks"}, Hide: []string{"table"}, KeepFrom: 3,
		KeepTo: 8, Note: Say{RU: "LEO равен 0", EN: "LEO равен 0"}, NoteAt: "b1"}, stops[1].Picture)
}

func TestMistakesInAPicture(t *testing.T) {
	for stop, want := range map[string]string{
		"say at=a show=(epoch)":          `no part "epoch"; expected none or any of acks, ages,`,
		"sandbox at=a hide=(tabel)":      `hide=: there is no part "tabel"`,
		"say at=a show=table hide=table": "in both show= and hide=",
		"say at=a keep=7":                "expected the first and last offset",
		"say at=a keep=7..3":             "expected the first and last offset",
		"say at=a note=b1":               "note= needs its text",
		"say at=a owner=app":             "owner= needs an outcome",
		"say at=a\nnote en: Here":        "a note needs an object",

		"say at=a note=b1\nnote en: " + strings.Repeat("я", 61): "61 characters; the limit is 60",
	} {
		_, err := stopsOf(stop + "\nen: Text.\n")
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, "x.lesson:8:")
	}
}

func TestTheOwnerOfAnOutcomeMustExist(t *testing.T) {
	_, err := stopsOf("producer app\n\noutcome end\nen: {b1.leo}\n\n" +
		"say at=a outcome=end owner=ap\nen: Text.\n")
	require.ErrorContains(t, err, `owner=: there is no broker, client or topic "ap"`)
}
