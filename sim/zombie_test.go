package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

// TestADeletedKeyLivesOnInACopy: a mirror is paused for longer than the source keeps its
// tombstones. The delete never comes, and nobody notices: both logs end at the same offset.
func TestADeletedKeyLivesOnInACopy(t *testing.T) {
	const lines = `lesson id=zombie part=mirroring screen=stage
cluster mirror.version=1
cluster mirror.version=1
topic orders cleanup.policy=compact delete.retention.ms=1000 segment.ms=1000
alter orders min.cleanable.dirty.ratio=0.01
producer app linger.ms=0
produce app orders records=(k1=v1, k2=v2)
mirror a-to-b create from=1 on=2
mirror a-to-b start topics=(orders)
wait 5s
mirror a-to-b pause topics=(orders)
wait 5s
produce app orders records=(k1, k3=v3)
wait 5s
produce app orders records=(end=1)
clean b1 orders
wait 1m
produce app orders records=(end=2)
clean b1 orders
mirror a-to-b resume topics=(orders)
wait 10s
consume here orders
consume there orders on=2
expect here.keys=3 there.keys=4 here.next=6 there.next=6`
	src := strings.ReplaceAll(lines, "\n", "\n----\n\n") + "\n----\n"
	src = strings.Replace(src, "\n----", "\nru: Зомби\nen: A zombie\n----", 1)
	l, err := lesson.Parse("zombie", []byte(src))
	require.NoError(t, err)
	r, err := l.Play("", nil)
	require.NoError(t, err)
	require.Empty(t, r.Failed)
}
