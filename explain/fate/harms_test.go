package fate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestARecordOnNoDiskIsLostBeforeItsPartitionHasALeader(t *testing.T) {
	const alone = "cluster brokers=3; topic t replicas=3; producer p; produce p t records=(a=1); " +
		"kill b2; kill b3; wait 30s; produce p t records=(b=1); "
	const wiped = "kill b1; wipe b1 t; start b2; start b3; wait 1m"
	for ending, want := range map[string]struct {
		harms []string
		wiped int
	}{
		"kill b1; wait 1m":            {},
		"delete-topic t; wait 1m":     {},
		wiped:                         {harms: []string{"lost"}, wiped: 1},
		wiped + "; start b1; wait 1m": {harms: []string{"lost"}},
	} {
		_, table := play(t, alone+ending)
		assert.Equal(t, want.harms, table.Rows[1].Harms, ending)
		assert.Len(t, table.Wiped, want.wiped, ending)
	}
}
