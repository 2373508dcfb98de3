package drill

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func readDrill(t *testing.T, name string) string {
	text, err := os.ReadFile("../../sim/testdata/drills/" + name)
	require.NoError(t, err)
	return string(text)
}

// The README beside the recording has its method.
func TestRealMirrorMakerRereadsWithinTheRange(t *testing.T) {
	var text string
	var predicted int64
	saved := readDrill(t, "defaults.predicted")
	_, err := fmt.Sscanf(saved, "%s least=0 most=%d", &text, &predicted)
	require.NoError(t, err)
	most := workload(t, text).mostRereads()
	assert.Equal(t, predicted, most, "the range is the one that was saved before the run")

	var rereads []int64
	samplesAndFailover := regexp.MustCompile(`reread=(\d+)`)
	recorded := readDrill(t, "defaults.recorded") + readDrill(t, "defaults-unfinished.recorded")
	for _, m := range samplesAndFailover.FindAllStringSubmatch(recorded, -1) {
		n, err := strconv.ParseInt(m[1], 10, 64)
		require.NoError(t, err)
		rereads = append(rereads, n)
	}
	require.Len(t, rereads, 75+1+150)
	assert.LessOrEqual(t, slices.Max(rereads), twoDigits(most))
	assert.Greater(t, slices.Max(rereads), most*3/4, "the range is not much wider than needed")
}

func TestTheEstimateSaysWhatAMoveCostsTheGroup(t *testing.T) {
	for text, want := range map[string]string{
		"default":                         "skips whatever it has not read",
		"auto.offset.reset:earliest":      "everything retained",
		"sync.group.offsets.enabled:true": "from 0 to about 140.000 records",
		"tool:KIP-1279":                   "from 0 to about 65.000 records",
	} {
		assert.Regexp(t, want, fmt.Sprint(Estimate{workload: workload(t, text)}.Notes()), text)
	}
}
