package tests

import (
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
)

// askedReasons are the reasons that stand as questions under the sentences of a lesson's stops.
type askedReasons map[[2]string]bool

func (asked askedReasons) add(stop string, status *app.Status) {
	for _, w := range status.Why {
		asked[[2]string{stop, w.Key}] = true
		for _, cause := range w.Chain {
			asked[[2]string{stop, cause.Reason}] = true
		}
	}
}

var namedReasons = regexp.MustCompile(
	`(?m)^say at=(\S+)(?:[^\n]|\\\n)*? why=\(?([\w-]+(?:, [\w-]+)*)`)

// check requires that each reason that the lesson names for a stop is asked for there, in one
// variant at least.
func (asked askedReasons) check(t *testing.T, lesson string) {
	text, err := fs.ReadFile(assets.Lessons(), lesson+".lesson")
	require.NoError(t, err)
	for _, named := range namedReasons.FindAllStringSubmatch(string(text), -1) {
		for key := range strings.SplitSeq(named[2], ", ") {
			if key != "none" && !asked[[2]string{named[1], key}] {
				t.Errorf("%s: nothing asks for %s at %s", lesson, key, named[1])
			}
		}
	}
}
