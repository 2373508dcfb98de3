package app

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/tests/support/suite"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
)

// drawnRecord is a record in a broker's log, or in a consumer's card.
type drawnRecord struct {
	node, partition string // a consumer's has no partition
	offset          int64
	text, tag       string
	isGone          bool // it is only the outline of a removed one
}

// recordsIn reads the records of a picture from its groups, as a screen reader would. half is
// "own/" or "other/" in a replay, and else empty.
func recordsIn(f *draw.Frame, half string) (records []drawnRecord) {
	for i, g := range f.Groups {
		isRecord := g.Role == draw.RoleRecord && strings.HasPrefix(f.Path(i), half)
		if !isRecord || strings.Contains(g.Names, subject.NameMarker) {
			continue
		}
		r := drawnRecord{isGone: strings.Contains(g.Names, subject.NameGap)}
		r.text, _, _ = strings.Cut(g.Say, " (")
		for up := i; up != 0; up = int(f.Groups[up].Parent) {
			r.node += f.Groups[up].Nodes
			r.partition += f.Groups[up].Partition
		}
		for _, other := range f.Groups {
			if other.Parent == g.Parent && other.ID == "damage-"+g.ID {
				r.tag = other.Say
			}
		}
		offset, err := strconv.ParseInt(g.ID, 10, 64)
		if r.partition != "" && err == nil || strings.HasPrefix(g.ID, "read-") {
			r.offset = offset
			records = append(records, r)
		}
	}
	return records
}

func textOfRow(row *fate.Row) string {
	if row.Tombstone {
		return row.Key + " tombstone"
	}
	return strings.TrimSpace(row.Key + " " + row.Value)
}

// harmOfTag has the tags that name a harm, in their long and short forms.
var harmOfTag = map[string]string{"lost": "lost", "duplicate": "duplicated", "dup.": "duplicated",
	"out of order": "reordered", "swapped": "reordered", "late": "reordered",
	"came back": "resurrected",
	"back":      "resurrected"}

// agreement compares one picture with the table of its moment.
type agreement struct {
	*testing.T
	table *fate.Table
	drawn []drawnRecord
	frame *draw.Frame
	half  string
}

// checkAgainstTable does so on a wide stage and on a phone's, whose logs have to choose.
func checkAgainstTable(t *testing.T, s *Session, half string, table *fate.Table) {
	for _, size := range []draw.Pt{draw.P(1400, 700), draw.P(390, 600)} {
		f := s.Frame(size.X, size.Y)
		agreement{T: t, table: table, drawn: recordsIn(f, half), frame: f, half: half}.check()
	}
}

func (a agreement) check() {
	table := a.table
	polled := map[string][]string{}
	for _, section := range table.Sections(nil) {
		rows := slices.Concat(section.Lines...)
		for _, l := range section.Logs {
			for _, broker := range l.Brokers {
				a.checkLog(broker.String(), &l, rows)
			}
		}
		for _, reader := range section.Readers {
			name := table.World.Name(reader.Client)
			for _, row := range rows {
				polled[name] = append(polled[name],
					slices.Repeat([]string{textOfRow(row)}, reader.Times(row))...)
			}
		}
	}
	for i := range table.World.Members {
		name := table.World.Members[i].Name
		a.checkConsumer(name, polled[name])
	}
}

// checkLog finds each drawn record in the table, and each of the table's in the picture, if any
// replica shows its offset.
func (a agreement) checkLog(broker string, l *fate.Log, rows []*fate.Row) {
	partition := a.table.World.PartName(l.Topic, l.Partition)
	stored := map[int64]*fate.Row{}
	for _, row := range rows {
		for _, cell := range l.Cells(row) {
			if cell.IsThere() {
				stored[cell.Offset] = row
			}
		}
	}
	for _, r := range a.drawn {
		row := stored[r.offset]
		isOwn := func(own drawnRecord) bool {
			return own.node == broker && own.partition == partition && own.offset == r.offset
		}
		switch {
		case r.partition != partition, r.text == "": // a bare outline may span many offsets
		case r.node != broker:
			isDrawn := slices.ContainsFunc(a.drawn, isOwn)
			assert.True(a, row == nil || isDrawn, "%s lacks %v", broker, r)
		case r.isGone:
			assert.Nil(a, row, "%v is still there", r)
		case row == nil:
			wasLost := func(row *fate.Row) bool {
				return textOfRow(row) == r.text && slices.Contains(row.Harms, "lost")
			}
			assert.True(a, r.tag == "lost" && slices.ContainsFunc(rows, wasLost), "%v is gone", r)
		default:
			assert.Equal(a, textOfRow(row), r.text, "%v", r)
			a.checkTag(r, row)
		}
	}
}

func (a agreement) checkTag(r drawnRecord, row *fate.Row) {
	if harm, namesHarm := harmOfTag[r.tag]; namesHarm {
		assert.Contains(a, row.Harms, harm, "%v", r)
	} else {
		assert.NotContains(a, row.Harms, "lost", "%v", r)
	}
	if r.tag == "OK" {
		assert.Equal(a, fate.OK, row.Answer.Told, "%v", r)
	}
}

// checkConsumer expects all that a consumer has polled, unless dots stand for the earlier ones.
func (a agreement) checkConsumer(name string, polled []string) {
	var held []string
	for _, r := range a.drawn {
		if r.node != name {
			continue
		}
		if slices.Contains(held, r.text) && strings.Contains(r.text, "#") { // which is unique
			assert.NotEmpty(a, r.tag, "%v is a repeat or a duplicate", r)
		}
		held = append(held, r.text)
		i := slices.Index(polled, r.text)
		require.GreaterOrEqual(a, i, 0, "no poll has returned %v", r)
		polled = slices.Delete(polled, i, i+1)
	}
	isDots := func(op draw.Op) bool {
		path := a.frame.Path(int(op.Group))
		return strings.HasPrefix(op.Text, "·") && strings.HasPrefix(path, a.half) &&
			strings.HasSuffix(path, name)
	}
	isCard := func(g draw.Group) bool { return g.Nodes == name }
	lacksRoom := a.half != "" && a.frame.W < 400 && !slices.ContainsFunc(a.frame.Groups, isCard)
	if lacksRoom { // two pictures on a phone
		return
	}
	if len(held) == 0 || !slices.ContainsFunc(a.frame.Ops, isDots) {
		assert.Empty(a, polled, "%s%s lacks these at a width of %v", a.half, name, a.frame.W)
	}
}

func tableOf(t *testing.T, s *Session) *fate.Table {
	played, err := s.playedLines()
	require.NoError(t, err)
	return fate.Read(played.Timeline, 1, played.Timeline.Len(), nil)
}

// buttonsIn has the box of each button in a picture, by its command.
func buttonsIn(f *draw.Frame) map[string]draw.Box {
	buttons := map[string]draw.Box{}
	for _, hit := range f.Hits {
		if strings.HasPrefix(hit.Line, "do ") {
			buttons[hit.Line] = hit.Box
		}
	}
	return buttons
}

const (
	reads = "\nconsumer billing orders group.id=billing auto.offset.reset=earliest"
	flows = "\nproducer shop acks=1 request.timeout.ms=4000" +
		"\ntraffic shop orders every=2s customers keys=4\nclock 4s"
	replicated = "cluster brokers=3 latency=300ms\ntopic orders replicas=3"
)

// pressedClusters are where the presses begin.
var pressedClusters = []string{
	replicated + reads + flows,
	replicated + reads + flows + "\ndrop-response shop\n" + slowThenKill,
	replicated + " partitions=2 unclean.leader.election.enable=true" + reads + flows,
	"cluster brokers=2 log.retention.check.interval.ms=1000\n" +
		"topic orders replicas=2 segment.ms=3000 retention.ms=5000" + reads + flows,
	"cluster brokers=3 log.cleaner.backoff.ms=1000\ntopic orders replicas=3 cleanup.policy=compact " +
		"segment.ms=3000 delete.retention.ms=5000 min.cleanable.dirty.ratio=0.01" + reads + flows,
	replicated + reads + " isolation.level=read_committed\nconsumer audit orders group.id=audit" +
		"\nproducer shop transactional.id=shop\ntxn shop init\ntxn shop begin",
	"cluster brokers=2\ntopic orders replicas=2\nproducer shop enable.idempotence=false" + reads,
}

// pressAtRandom presses one button of the picture, which must move no other, and lets time pass.
func pressAtRandom(t *testing.T, s *Session, dice *rand.Rand) {
	sizes := []draw.Pt{draw.P(1000, 560), draw.P(940, 380), draw.P(390, 440)}
	size := sizes[dice.IntN(len(sizes))]
	presses := s.Status().Sandbox.Buttons
	before := buttonsIn(s.Frame(size.X, size.Y))
	line := presses[dice.IntN(len(presses))].Line
	err := s.Do(line)
	if isArmed := strings.Contains(line, "drop-response"); err != nil && isArmed {
		require.ErrorContains(t, err, "would change nothing")
	} else {
		require.NoError(t, err, line)
	}
	for command, box := range buttonsIn(s.Frame(size.X, size.Y)) {
		if was, stays := before[command]; stays {
			assert.Equal(t, was, box, "%q has moved after %q at %v", command, line, size)
		}
	}
	s.playhead.Playing = true
	for range dice.IntN(40) {
		s.Tick(100 * time.Millisecond)
	}
	if dice.IntN(3) == 0 {
		letRun(s, 15)
	}
	do(t, s, "pause", "end")
}

// checkReplay compares each half of a replay with its own table, where it rests and at its end.
func checkReplay(t *testing.T, s *Session) {
	for _, moment := range []string{"pause", "end"} {
		s.playhead.Finish()
		do(t, s, moment)
		s.playhead.Finish()
		own, step := s.run(), s.run().Complete(s.playhead.Beat)
		other, beat := s.comparison.Moment(&s.playhead)
		require.NotNil(t, other)
		checkAgainstTable(t, s, "own/", fate.Read(own.Timeline, 1, step, nil))
		checkAgainstTable(t, s, "other/", fate.Read(other.Timeline, 1, other.Complete(beat), nil))
	}
}

func TestThePictureOfSeededPressesAgreesWithTheTable(t *testing.T) {
	const presses = 8
	games := len(pressedClusters)
	if suite.Full {
		games *= 10
	}
	for seed := range games {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, dice := atSandbox(t), rand.New(rand.NewPCG(uint64(seed), 2))
			edit(t, s, pressedClusters[seed%len(pressedClusters)])
			defer func() { t.Log(linesOf(s)) }()
			for i := 0; i < presses && !t.Failed(); i++ {
				hasOne := !strings.Contains(linesOf(s), "partitions=2")
				if i == presses/2 && hasOne && dice.IntN(2) == 0 {
					do(t, s, "do alter orders partitions=2")
				}
				pressAtRandom(t, s, dice)
				checkAgainstTable(t, s, "", tableOf(t, s))
			}

			shared := reopened(t, s)
			do(t, shared, "pause", "end")
			checkAgainstTable(t, shared, "", tableOf(t, s))
			// They are counted, because the key to delete is chosen where the typed lines end.
			assert.Len(t, buttonsIn(shared.Frame(1000, 560)), len(s.Status().Sandbox.Buttons))

			setting := "min.insync.replicas=2"
			if strings.Contains(linesOf(s), "acks=1") {
				setting = "acks=all"
			}
			do(t, s, "again "+setting)
			checkReplay(t, s)
			checkReplay(t, reopened(t, s))
		})
	}
}

func heldBy(s *Session, consumer string) (texts []string) {
	for _, r := range recordsIn(s.Frame(1000, 560), "") {
		if r.node == consumer {
			texts = append(texts, r.text)
		}
	}
	return texts
}

func TestAConsumerKeepsWhatItHasReadWhateverBecomesOfTheLog(t *testing.T) {
	const read = "cluster brokers=1\ntopic orders" + reads +
		"\nproducer shop\nproduce shop orders records=(alice=paid, bob=sent)\nwait 4s\n"
	for _, later := range []string{"wait 8d", "delete-records orders before=2",
		"stop b1\nwipe b1 orders", "close billing\ntraffic shop orders every=100ms\nclock 1m"} {
		s := atSandbox(t)
		edit(t, s, read+later)
		require.Empty(t, s.Status().History.Notes, later)
		assert.Equal(t, []string{"alice paid", "bob sent"}, heldBy(s, "billing"), later)
	}
}

func TestButtonsStayInPlaceAfterAnAddition(t *testing.T) {
	for _, added := range []string{strings.TrimSpace(reads), "alter orders partitions=2"} {
		s := atSandbox(t)
		do(t, s, "do "+added)
		before := buttonsIn(s.Frame(1000, 560))
		pressOn(t, s, "Broker 3: Slow down")
		slow := buttonsIn(s.Frame(1000, 560))
		assert.Equal(t, before["do kill b3"], slow["do kill b3"], added)
		assert.Equal(t, before["do slow b3 by=5s"], slow["do slow b3 by=0s"], added)
		pressOn(t, s, "Broker 3: Switch off")
		assert.Equal(t, before["do kill b3"], buttonsIn(s.Frame(1000, 560))["do start b3 async"])
	}
}

func TestALowBrokersButtonsKeepTheirShape(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-lso")
	buttons := buttonsIn(s.Frame(940, 380))
	power, slow := buttons["do kill b3"], buttons["do slow b3 by=5s"]
	require.Equal(t, power.Y, slow.Y, "they share a row")
	assert.GreaterOrEqual(t, power.X-slow.Right(), float32(invite.Gap)-0.01)
	assert.InDelta(t, power.H, power.W, 0.01)
}

// A consumer's card, "Slow down" and some of the records may give way for them.
func TestAPhoneKeepsTheProducersMovesAndTheBrokersSwitches(t *testing.T) {
	starts := []string{"do producer bank transactional.id=bank", "do " + strings.TrimSpace(reads),
		"do alter orders partitions=2"}
	for _, scenario := range atSandbox(t).listedScenarios() {
		if scenario.Line != openLayout {
			starts = append(starts, scenario.Line)
		}
	}
	for _, start := range starts {
		for _, width := range []float32{365, 380} {
			s := atSandbox(t)
			do(t, s, start)
			stage := s.flowStage()
			if stage == nil { // two sites have their buttons under the picture
				continue
			}
			w, frame := s.playhead.World(), s.Frame(width, 360)
			for _, press := range stage.Buttons(w, s.say, false) {
				if !invite.IsSpare(press) && w.Member(press.Object) == nil {
					button, _ := invite.Find(frame, press.Line)
					assert.GreaterOrEqual(t, button.W, float32(invite.Height),
						"%s after %s", press.Name, start)
				}
			}
		}
	}
}

func TestASecondPartitionKeepsOffsetsAndRecordNumbers(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "do alter orders partitions=2")
	assert.Subset(t, drawnWords(s.Frame(1000, 560)),
		[]string{"orders-0", "orders-1", "offset", "3", "#4", "Switch off"})
	s.playhead.Playing = true
	letRun(s, 2)
	assert.Len(t, marksIn(s.Frame(1000, 560), "leader"), 2)
	perform(t, s, "pause; rewind 5s")
	assert.Len(t, marksIn(s.Frame(1000, 560), "in ISR"), 2, "before the partition was added")
}

func TestALinkKeepsAConsumerThatWasClosedBeforeItsFirstRead(t *testing.T) {
	s, reopened := atSandbox(t), atSandbox(t)
	do(t, s, "do consumer audit orders group.id=audit", "do close audit")
	require.NoError(t, reopened.OpenLink(s.Link()))
	assert.Contains(t, buttonsIn(reopened.Frame(1000, 560)), "do restart audit")
	assert.Contains(t, drawnWords(s.HistoryImage(720)), "Group audit")
}

func TestTheImageOfAFailoverSaysThatNoReleaseHasItsMirror(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, `cluster brokers=1 mirror.version=1
cluster brokers=1 mirror.version=1
topic orders
producer shop delivery.timeout.ms=5000 request.timeout.ms=2000
mirror a-to-b start from=1 on=2 topics=(orders)
traffic shop orders every=1s
wait 5s
mirror a-to-b pause on=2 topics=(orders)
wait 5s
kill b1
wait 20s
mirror a-to-b stop on=2 topics=(orders)
restart shop on=2
wait 10s`)
	words := strings.Join(drawnWords(s.HistoryImage(720)), " ")
	require.Contains(t, words, "remarks left out", "the image has to choose among them")
	assert.Regexp(t, `No.+Kafka.+release.+has.+cluster.+mirroring`, words)
}

func TestACopyWithDuplicatesIsLongerThanItsSourceOnOneScale(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, `cluster brokers=1
topic orders
cluster brokers=1
mirrormaker mm from=1 on=2 topics=(orders)
producer shop
produce shop orders key=user%d value=paid count=18
wait 2min
produce shop orders records=(alice=paid, bob=paid)
wait 2s
crash mm
restart mm
wait 30s`)
	f, places := s.Frame(700, 560), map[string][]float32{}
	for _, g := range f.Groups {
		if g.Role == draw.RoleRecord || strings.HasPrefix(g.ID, "pile ") {
			places[g.ID] = append(places[g.ID], g.Box.X)
		}
	}
	require.Len(t, places["19"], 2)
	assert.Equal(t, places["19"][0], places["19"][1], "an offset has one column")
	assert.Greater(t, places["21"][0], places["19"][0])
	assert.Len(t, places["pile 0"], 2, "each log counts what is out of view")
}

func TestAReplayMarksASavedRecordInTheSecondPartition(t *testing.T) {
	s := harmed(t, threeBrokers+`topic orders replicas=3 partitions=2
producer shop acks=1 request.timeout.ms=4000
traffic shop orders every=2s customers keys=3 partition=1
clock 9s
drop-response shop
clock 10s`)
	replayOffered(t, s)
	marks := marksIn(s.Frame(1400, 640), "no duplicate")
	require.Len(t, marks, 1)
	assert.Regexp(t, `^other/.*orders-1`, marks[0])
}
