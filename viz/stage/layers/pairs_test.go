package layers_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/tests/support/stagecheck"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// layer is asked for by a part, and has drawn its fact if some group's ID begins with a mark.
type layer struct{ part, mark string }

// screen is a way to arrange the stage, with the layers that an author can name on it.
type screen struct {
	name     string
	layers   []layer
	clusters []cluster
}

var screens = []screen{
	{name: "replicas", layers: replicaLayers, clusters: clusters},
	{name: "cluster", layers: flowLayers, clusters: clusters},
	{name: "mirror", layers: siteLayers, clusters: pairsOfSites},
}

var flowLayers = []layer{
	{part: "followers", mark: "b1"},
	{part: "watermarks", mark: "hw"},
	{part: "isr", mark: "isr"},
	{part: "controller", mark: "controller"},
	{part: "transactions", mark: "lso"},
	{part: "cleaner", mark: "compacted"},
	{part: "positions", mark: "position-"},
	{part: "commits", mark: "commit-"},
	{part: "segments", mark: "segment-"},
}

var replicaLayers = []layer{
	{part: "watermarks", mark: "LSO"},
	{part: "epochs", mark: "epoch 0"},
	{part: "producer-state", mark: "seq-"},
	{part: "transactions", mark: "transaction "},
	{part: "cleaner", mark: "cleaner"},
	{part: "mtro", mark: "MCCO"},
	{part: "positions", mark: "pointer "},
	{part: "segments", mark: "00000000000000000000.log"},
	{part: "byte-scale", mark: "00000000000000000000.log"},
	{part: "dirty-ratio", mark: "dirty-ratio"},
	{part: "table", mark: "table"},
}

var siteLayers = []layer{
	{part: "segments", mark: "segment-"},
	{part: "cleaner", mark: "compacted"},
	{part: "transactions", mark: "transaction "},
	{part: "producer-state", mark: "seq-"},
	{part: "table", mark: "table"},
	{part: "tiles", mark: "orders-0"},
}

// cluster is one on which every pair of layers is drawn.
type cluster struct {
	name                string
	brokers, partitions int
	// copier is the command that copies its topic to a second cluster, if there is one.
	copier string
}

var clusters = []cluster{
	{name: "one broker", brokers: 1, partitions: 1},
	{name: "three replicas", brokers: 3, partitions: 1},
	{name: "two partitions", brokers: 2, partitions: 2},
}

var pairsOfSites = []cluster{
	{name: "a mirror", brokers: 1, partitions: 1,
		copier: "mirror m start from=1 on=2 topics=(orders)"},
	{name: "MirrorMaker 2", brokers: 3, partitions: 1,
		copier: "mirrormaker m from=1 on=2 topics=(orders)"},
}

// lesson gives every layer something to show: a rolled and compacted segment, a committed and an
// open transaction, and a group that has read up to that one.
func (c cluster) lesson(screen string, parts ...string) string {
	compaction := "kafka"
	if slices.Contains(parts, "mtro") {
		compaction = "coordinated"
	}
	if c.partitions > 1 {
		parts = append(parts, "partition-names")
	}
	var second string
	if c.copier != "" {
		second = "cluster brokers=1 mirror.version=1\n" + c.copier
	}
	return fmt.Sprintf(`lesson id=pair screen=%s
en: Two layers
ru: Два слоя

scene both
en: Both
ru: Оба

cluster brokers=%d compaction=%s mirror.version=1
topic orders partitions=%d replicas=%d cleanup.policy=compact segment.ms=10000 \
  min.cleanable.dirty.ratio=0.01
producer shop
producer bank transactional.id=bank
%s
consumer billing orders group=billing isolation.level=read_committed auto.offset.reset=earliest
produce shop orders partition=0 records=(alice=1, alice=2)
produce shop orders partition=%d key=carol value=3
wait 11s

say at=written subject=all show=(%s) why=none
en: Written.
ru: Записано.

txn bank init
txn bank begin
produce bank orders partition=0 key=bob value=1
wait 30s

say at=open why=none
en: Open.
ru: Открыта.
`, screen, c.brokers, compaction, c.partitions, c.brokers, second, c.partitions-1,
		strings.Join(parts, ", "))
}

func open(t *testing.T, text, keys string) *app.Session {
	t.Helper()
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: "pair.lesson", Text: text}},
		Texts: assets.Texts, Chrome: app.Canvas, Motion: "full"})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#lesson=pair&ui=bare&scene=both&"+keys))
	return s
}

func has(f *draw.Frame, test func(draw.Group) bool) bool {
	return slices.ContainsFunc(f.Groups, test)
}

func TestEveryPairOfLayersIsDrawnWholeOnEveryCluster(t *testing.T) {
	for _, on := range screens {
		t.Run(on.name, on.checkPairs)
	}
}

func (on screen) checkPairs(t *testing.T) {
	looks := []string{"lang=en&theme=light", "lang=ru&theme=dark"}
	for n, c := range on.clusters {
		for i, first := range on.layers {
			for j, second := range on.layers[:i] {
				t.Run(c.name+"/"+first.part+"+"+second.part, func(t *testing.T) {
					s := open(t, c.lesson(on.name, first.part, second.part), looks[(n+i+j)%2])
					for _, width := range []float32{320, 720} {
						checkPair(t, s, width, first, second)
					}
				})
			}
		}
	}
}

func checkPair(t *testing.T, s *app.Session, width float32, pair ...layer) {
	height := s.FigureHeight(width)
	moves, err := stagecheck.Moves(s, draw.P(width, height))
	require.NoError(t, err)
	assert.Empty(t, moves, "what changes its place at %v", width)
	require.NoError(t, s.Do("seek stop=written"))
	assert.Empty(t, draw.Check(s.Frame(width, height)), width)
	require.NoError(t, s.Do("seek stop=open"))
	assert.Empty(t, s.DroppedParts(width, height), width)

	f := s.Frame(width, height)
	assert.Empty(t, draw.Check(f), width)
	for _, l := range pair {
		assert.True(t, has(f, func(g draw.Group) bool { return strings.HasPrefix(g.ID, l.mark) }),
			"%s at %v", l.part, width)
	}
	for _, key := range []string{"alice", "bob", "carol"} {
		assert.True(t, slices.ContainsFunc(f.Ops, func(o draw.Op) bool { return o.Text == key }),
			"%s is whole at %v", key, width)
	}
	paths := map[string]bool{}
	for i := range f.Groups {
		assert.False(t, paths[f.Path(i)], "%s has two marks at %v", f.Path(i), width)
		paths[f.Path(i)] = true
	}
}

func TestASegmentsLabelAndItsOffsetsStandAboveItsRecords(t *testing.T) {
	s := open(t, clusters[0].lesson("stage", "segments"), "lang=en")
	require.NoError(t, s.Do("seek stop=open"))
	ops := s.Frame(720, s.FigureHeight(720)).Ops
	y := func(text string) float32 {
		i := slices.IndexFunc(ops, func(o draw.Op) bool { return o.Text == text })
		require.GreaterOrEqual(t, i, 0, text)
		return ops[i].Box().Y
	}
	assert.IsIncreasing(t, []float32{y("rolled segment"), y("0"), y("alice")})
}

func TestFilesInBytesHaveOneScaleWhateverTheyHold(t *testing.T) {
	const lesson = `lesson id=pair screen=stage
en: One scale

scene both
en: Both

cluster
topic t segment.bytes=1048576
producer p
produce p t key=k%%d count=%d size=%d

say at=open subject=all show=(byte-scale) why=none
en: Written.
`
	var scales []float32
	for size, count := range map[int]int{150_000: 8, 300_000: 5} {
		s := open(t, fmt.Sprintf(lesson, count, size), "lang=en")
		require.NoError(t, s.Do("seek stop=open"))
		for _, g := range s.Frame(720, s.FigureHeight(720)).Groups {
			if g.Role == draw.RoleRecord {
				scales = append(scales, g.Box.W/float32(size))
			}
		}
	}
	require.Len(t, scales, 13, "every record of both files, in both runs")
	assert.InEpsilon(t, slices.Min(scales), slices.Max(scales), 0.05, "but for the cells' margins")
}
