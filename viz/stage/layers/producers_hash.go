package layers

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// hashRows is the number of lines that the part "hash" has in a producer's card.
const hashRows = 2

// hashTexts tell which of some partitions a key gets. Two lines keep the card narrow.
func hashTexts(key string, count int32) [hashRows]string {
	partition := producer.PartitionForKey([]byte(key), count)
	return [...]string{"hash(" + key + ")", fmt.Sprintf("mod %d = %d", count, partition)}
}

// hashLines have room for every key that the scene names.
func (c *flowCast) hashLines() []planner.Line {
	words := c.stops[0].Theme.Words(theme.Body).Bold()
	lines := slices.Repeat([]planner.Line{{Words: words}}, hashRows)
	for _, stop := range c.stops {
		for _, tp := range cluster.Partitions(stop.After) {
			count := int32(len(cluster.Topic(stop.After, tp.Topic).Parts))
			for _, r := range recordsOf(stop, 0, tp, stop.Cue.Subject) {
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
	for _, s := range f.partitions {
		_, l := longestLog(f.in.After, s.at, s.tp())
		if l == nil || l.ActiveSegment().LargestTimestamp() < newest {
			continue
		}
		if r := logrow.RecordAt(f.in, l, l.EndOffset-1); r != nil {
			key, in, newest = r.Key, s.tp(), l.ActiveSegment().LargestTimestamp()
		}
	}
	return key, in
}

// hash has the lines of that part, for the partitions that a producer knows of. The producer may be
// nil. They are held back during a question, whose answer they may be.
func (f *flow) hash(p *world.Producer) []stage.Text {
	if p == nil || f.isWhole || !f.cast.names(partHash) || !f.shows(partHash) || f.in.Cue.Question {
		return nil
	}
	key, tp := f.latestKey(p.ID)
	topic, has := p.Client.Topic(tp.Topic)
	if key == "" || !has || !topic.Known {
		return nil
	}
	ink, texts := f.in.Cell(tp.Topic, &view.Record{Key: key}).Tint.Edge,
		hashTexts(key, topic.Partitions)
	return []stage.Text{{ID: partHash, Names: stage.PartName(partHash), Forms: []string{texts[0]},
		Ink: ink, IsBold: true}, {ID: partHash + " result", Names: stage.PartName(partHash),
		Forms: []string{texts[1]}, Ink: ink, IsBold: true}}
}
