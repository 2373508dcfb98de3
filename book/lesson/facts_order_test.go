package lesson

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFactsAboutOrderAndIdleMembers(t *testing.T) {
	l, err := Parse("order.lesson", []byte(`lesson id=order part=producer screen=cluster
en: Order

cluster brokers=1

topic orders partitions=2

producer shop

consumer a orders group=g auto.offset.reset=earliest

consumer b orders group=g auto.offset.reset=earliest

consumer c orders group=g auto.offset.reset=earliest

wait 20s

expect g.idle=1 orders.partitions.bob=0

poll a pause

produce shop orders partition=0 records=(bob=sent, ann=sent)

wait 1s

expect g.overtaken=0 orders.partitions.bob=1

produce shop orders partition=1 records=(bob=done)

wait 1s

expect g.overtaken=1 orders.partitions.bob=2

poll a resume

close c

wait 1s

expect g.overtaken=0 g.idle=0

say at=end
en: The end.
`))
	require.NoError(t, err)
	r, err := l.Play("", nil)
	require.NoError(t, err)
	require.Empty(t, r.Failed)
}
