package topology

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The first of the lines that the part "hash" has in a producer's card, and their number.
const hashRow, hashRows = 2, 2

func hashWords(t *theme.Theme) draw.Words { return t.Words(theme.Body).Bold() }

// hashTexts tell which of some partitions a key gets. Two lines keep the card narrow.
func hashTexts(key string, count int32) [hashRows]string {
	partition := producer.PartitionForKey([]byte(key), count)
	return [...]string{"hash(" + key + ")", fmt.Sprintf("mod %d = %d", count, partition)}
}

// hashLines have room for every key that the scene names.
func (c *cast) hashLines() []planner.Line {
	words := hashWords(c.stops[0].Theme)
	lines := slices.Repeat([]planner.Line{{Words: words}}, hashRows)
	for _, stop := range c.stops {
		for _, tp := range Partitions(stop.After) {
			count := int32(len(cluster.Topic(stop.After, tp.Topic).Parts))
			for _, r := range recordsOf(stop, tp, stop.Cue.Subject) {
				for i, text := range hashTexts(r.Key, count) {
					lines[i].Texts = append(lines[i].Texts, text)
				}
			}
		}
	}
	return lines
}

// latestKey is that of the record which a producer is about to send, or else of the newest one on
// stage. It is empty if that record has none.
func (f *flow) latestKey(id api.NodeID) (key string, in api.TP) {
	if batch := unwritten(f.in.After, id); batch != nil {
		return string(batch.Records[0].Record.Key), batch.TP
	}
	var newest int64
	for _, tp := range f.partitions {
		_, l := longestLog(f.in.After, tp)
		if l == nil || l.ActiveSegment().LargestTimestamp() < newest {
			continue
		}
		if r := logrow.RecordAt(f.in, l, l.EndOffset-1); r != nil {
			key, in, newest = r.Key, tp, l.ActiveSegment().LargestTimestamp()
		}
	}
	return key, in
}

// drawHash is the part "hash", for the partitions that the producer knows of. It is held back
// during a question, whose answer it may be.
func (f *flow) drawHash(card *planner.Card) {
	p := f.World.Producer(card.Client.Name)
	if p == nil || len(card.Lines) <= hashRow || !f.draws(partHash) || f.in.Cue.Question {
		return
	}
	key, tp := f.latestKey(p.ID)
	topic, has := p.Client.Topic(tp.Topic)
	if key == "" || !has || !topic.Known {
		return
	}
	words := hashWords(f.T).In(f.in.Cell(tp.Topic, &view.Record{Key: key}).Tint.Edge)
	boxes := card.Lines[hashRow:]
	logview.Part(f.Kit, partHash, boxes[0].Join(boxes[1]), func() {
		for i, text := range hashTexts(key, topic.Partitions) {
			f.label(boxes[i], words, text)
		}
	})
}
