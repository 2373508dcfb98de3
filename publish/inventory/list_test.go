package inventory

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/explain/subject"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

const bare = "#ui=bare&lesson="

func session(t *testing.T) *app.Session {
	var sources []app.Source
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		sources = append(sources, app.Source{Name: name + ".lesson", Text: string(text)})
	}
	for _, name := range []string{"plain-producer.lesson", "plain-compaction.lesson"} {
		text, err := os.ReadFile("../../tests/testdata/machines/" + name)
		require.NoError(t, err)
		sources = append(sources, app.Source{Name: name, Text: string(text)})
	}
	s, err := app.New(app.Options{Lessons: sources, Texts: assets.Texts, Chrome: app.Plate,
		DeferParsing: true, Theme: "light", Motion: "none"})
	require.NoError(t, err)
	return s
}

func TestAFigureListsWhatItCanDraw(t *testing.T) {
	s := session(t)
	for figure, want := range map[string][]string{
		"plain-producer":                  {"request", "response", "producer"},
		"plain-compaction":                {"tombstone"},
		"machine-cleanup":                 {"segment", "tombstone"},
		"reorder&scene=one-or-five":       {"request", "response"},
		"price-of-safety&scene=full-disk": {"tombstone"},

		"offsets-mm2&scene=batches": {"cluster:1", "mirror", "part:batch", "part:mirrormaker"},
		"stuck-lso&scene=frozen":    {"lso"},
		"retention&scene=too-late":  {"bookmark"},
		"your-producer&scene=loss":  {"part:cut"},
		"epoch-ratchet&scene=stall": {"part:losses"}, // only between two stops
	} {
		list, err := Of(s, bare+figure)
		require.NoError(t, err)
		assert.Subset(t, list.Objects, want, figure)
		assert.NotContains(t, list.Objects, "key:100", "a count is no key")
	}
}

func TestATopicNamesItsLogAndAnOffsetItsRecord(t *testing.T) {
	list, err := Of(session(t), bare+"lost-response&scene=duplicate")
	require.NoError(t, err)
	topic, _ := list.Find("order_events")
	assert.Equal(t, subject.NameLog, subject.KindOf(topic.Name))

	first, all := list.Numbers(subject.OffsetPrefix)
	assert.Equal(t, []string{"offset:0", "0–2"}, []string{first, all})
	assert.NotContains(t, list.Objects, first)
	assert.Equal(t, "0–2, 4, 9–10", ranges([]int64{0, 1, 2, 4, 9, 10}))
}

func TestATopicThatIsNotShownIsFoundButNotOffered(t *testing.T) {
	list, err := Of(session(t), bare+"basics&scene=log")
	require.NoError(t, err)
	assert.NotContains(t, list.Objects, "orders")
	_, found := list.Find("orders")
	assert.True(t, found)

	list, err = Of(session(t), bare+"transactions&scene=atomic")
	require.NoError(t, err)
	assert.Contains(t, list.Objects, "wallets")
}

func TestALabelIsNoKey(t *testing.T) {
	s := session(t)
	for _, c := range []struct{ figure, label, term string }{
		{figure: "stuck-lso&scene=frozen", label: "key:COMMIT", term: "marker"},
		{figure: "deleted-comes-back&scene=key-returns", label: "key:tombstone", term: "tombstone"},
	} {
		list, err := Of(s, bare+c.figure+"&variant=article")
		require.NoError(t, err)
		assert.NotContains(t, list.Objects, c.label)
		label, found := list.Find(c.label)
		require.True(t, found, c.label)
		require.NoError(t, s.Do("seek stop="+label.Stop))
		for _, g := range (tour{Session: s, width: wide}).picture().Groups {
			assert.True(t, !hasName(&g, c.label) || hasName(&g, c.term), g.Names)
		}
	}
}

func TestAMachineListsTheNamesOfItsTrafficAndMoves(t *testing.T) {
	s := session(t)
	list, err := Of(s, bare+"plain-producer&rename=alice=K")
	require.NoError(t, err)
	assert.Subset(t, list.Names, []string{"K", "bob", "shop", "broker:1"})
	assert.Contains(t, list.Moves, "lose-response")
}

func TestATermHasOneStopOrAStandIn(t *testing.T) {
	s := session(t)
	for _, c := range []struct{ figure, term, stop, standIn string }{
		{figure: "failback&scene=homecoming", term: "mirror", stop: "matched"},
		{figure: "failback&scene=homecoming&at=trimmed", term: "mirror", stop: "trimmed"},
		{figure: "failback&scene=homecoming", term: "part:match", stop: "compared"},
		{figure: "first-mirror&variant=article&scene=in-the-broker", term: "part:fetcher",
			stop: "opened"},
		{figure: "plain-compaction", term: "tombstone", standIn: "move:delete"},
		{figure: "plain-producer", term: "response", standIn: "part:route"},
	} {
		for _, partial := range []bool{false, true} {
			list, err := take(s, bare+c.figure, "ru", partial)
			require.NoError(t, err)
			object, _ := list.Find(c.term)
			assert.Equal(t, c.stop, object.Stop, c)
			assert.Equal(t, c.standIn, object.StandIn, c)
		}
	}
}

// litBy returns how many shapes a term lights on a phone, and the texts that they touch.
func litBy(s *app.Session, term string) (count int, words string) {
	const tenths = 10
	frame := tour{Session: s, width: phone}.picture()
	for _, shape := range vector.AppendNames(nil, frame) {
		if !slices.Contains(strings.Fields(shape.Names), term) {
			continue
		}
		count++
		b := draw.B(float32(shape.X)/tenths, float32(shape.Y)/tenths, float32(shape.W)/tenths,
			float32(shape.H)/tenths)
		for _, op := range frame.Ops {
			if !b.Meet(op.Box()).Empty() {
				words += op.Text
			}
		}
	}
	return count, words
}

func TestATermLightsAllOfItsObjectAndNoMore(t *testing.T) {
	s := session(t)
	for _, c := range []struct {
		figure, term, words string
		count               int
	}{
		{figure: "retention&scene=empty-log", term: "segment", count: 4, words: `\.deleted`},
		{figure: "failover&variant=article&scene=five-steps", term: "marker", count: 2,
			words: "ABORT"},
		{figure: "mcco-mtro&variant=article&scene=two-phases", term: "mtro", count: 2,
			words: "MTRO"},
		{figure: "lost-response&scene=duplicate", term: "offset:2", count: 1, words: "paid"},
		{figure: "lost-response&scene=duplicate", term: "log:order_events", count: 1,
			words: "paid"},
		{figure: "codecs&variant=article&scene=each-codec", term: "segment:0", count: 1},
		{figure: "beyond-idempotence&scene=stranger", term: "sequence:1", count: 2, words: "1"},
		{figure: "epoch-ratchet&variant=article&scene=head-start&lang=ru", term: "part:epoch-ruler",
			count: 1, words: `порог:.16`},
		{figure: "new-leader&scene=leader-change", term: "broker", count: 3, words: "MTRO"},
		{figure: "first-mirror&scene=copy", term: "record", count: 8, words: "carol"},
		{figure: "idempotence&scene=number", term: "part:memory", count: 1, words: "^seq.0seq.1$"},
		{figure: "reorder&variant=article-idempotent&scene=late-retry&at=pause",
			term: "part:verdict", count: 5, words: "OUT_OF_ORDER"},
	} {
		require.NoError(t, s.OpenLink(bare+c.figure))
		count, words := litBy(s, c.term)
		assert.Equal(t, c.count, count, c.figure)
		assert.Regexp(t, c.words, words, c.figure)
	}
}

func TestARenameReachesTheRecordsOfAPattern(t *testing.T) {
	s := session(t)
	require.NoError(t, s.OpenLink(bare+
		"compaction&variant=article&scene=experiment&rename=biz-key-7=closed-77"))
	var commands string
	for _, entry := range s.History().Timeline.Journal().Lines {
		commands += entry.Text
	}
	assert.Contains(t, commands, "closed-77=round3")
	assert.NotRegexp(t, "biz-key-[7%]", commands)
	assert.Empty(t, s.History().Failed, "the counts are the same")
}

func TestAnArticleVariantSpeaksInItsWords(t *testing.T) {
	s := session(t)
	for figure, want := range map[string]string{
		"idempotence&scene=number":          "PID.7",
		"codecs&scene=each-codec":           "zstd (сжимает эти|compresses these)",
		"failback&scene=homecoming":         "LME",
		"beyond-idempotence&scene=stranger": "PID.12",
	} {
		for _, lang := range []string{"ru", "en"} {
			require.NoError(t, s.OpenLink(bare+figure+"&variant=article&rename=shop=z&lang="+lang))
			var lines string
			for _, stop := range s.FigureReport().Stops {
				lines += stop.Title
			}
			assert.Regexp(t, want, lines)
			assert.NotRegexp(t, "(?i)shop|магазин", lines)
		}
	}
}

func TestOnlyAShownNameClashes(t *testing.T) {
	s := session(t)
	list, err := Of(s, bare+"lost-response&scene=one-attempt&rename=payments=order_events,bob=alice")
	require.NoError(t, err)
	assert.Empty(t, list.Clash)
	assert.Contains(t, list.Objects, "key:alice")

	names := s.History().Names()
	require.NoError(t, s.OpenLink(s.Link()+"&ui=player"))
	assert.Equal(t, names, s.History().Names(), "the whole lesson opens with the same names")

	list, err = Of(s, bare+"beyond-idempotence&scene=half-transfer&rename=bob=alice")
	require.NoError(t, err)
	assert.Contains(t, list.Clash, "already shows alice")
}

func TestAMachineListsBothWorldsAndRepeatedMoves(t *testing.T) {
	list, err := Of(session(t), bare+"machine-retries")
	require.NoError(t, err)
	assert.Subset(t, list.Objects, []string{"sequence", "key:bob", "part:card"})
	assert.Contains(t, list.Names, "bob")
}

func TestARenameReachesAButtonThatDoesNotMarkItsKey(t *testing.T) {
	s := session(t)
	require.NoError(t, s.OpenLink(bare+"plain-compaction&rename=alice=kim"))
	var titles []string
	for _, move := range s.History().Stops[0].Moves {
		titles = append(titles, move.Title.EN)
	}
	assert.Contains(t, titles, "Delete `kim`")
}

func TestTheArticlesMachineNumbersItsOrdersFromFirst(t *testing.T) {
	s := session(t)
	require.NoError(t, s.OpenLink(bare+"machine-retries&variant=article&lang=en"+
		"&moves=1s_send_1300ms_lose-response_1s"))
	assert.Regexp(t, "written.#42.*Orders", s.FigureReport().Offer.Machine.Line)
}

func TestARecordOrMarkerCanBeNamedHoweverItIsDrawn(t *testing.T) {
	s := session(t)
	for figure, terms := range map[string][]string{
		"failover&variant=article&scene=five-steps": {"marker", "offset:2", "offset:3"},
		"first-mirror&scene=in-the-broker":          {"offset:0"},
	} {
		list, err := Of(s, bare+figure)
		require.NoError(t, err)
		for _, term := range terms {
			_, found := list.Find(term)
			assert.True(t, found, "%s: %s", figure, term)
		}
	}
}
