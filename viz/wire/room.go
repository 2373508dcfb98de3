package wire

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// room is the heights of what a broker's card consists of, and the size of its words.
type room struct {
	text        float32
	pad, gap    float32 // within a card, and between two
	rows        int     // producers whose batches are shown
	slots       float32 // the batches that are remembered of one
	ruling      float32 // what is held against them
	ruler       float32
	lead, trail float32 // records on a leader and on a follower
}

// rooms are from the roomiest to the barest. What matters least shrinks first, then goes:
// followers, then what the leader remembers, and the offsets last.
var rooms = [...]room{
	{15, 10, 14, 3, 38, 36, 22, 84, 52},
	{15, 8, 10, 3, 34, 32, 20, 64, 42},
	{15, 7, 8, 3, 32, 29, 19, 50, 34},
	{13, 6, 7, 2, 29, 26, 17, 44, 32},
	{13, 3, 4, 2, 26, 24, 15, 36, 32},
	{12, 2, 3, 1, 24, 22, 14, 34, 32},
	{12, 2, 3, 1, 24, 22, 14, 34, 24},
	{12, 1, 2, 1, 22, 22, 14, 28, 24},
	{12, 3, 4, 1, 24, 22, 14, 36, 0},
	{12, 2, 3, 1, 24, 22, 14, 32, 0},
	{12, 2, 3, 1, 24, 0, 14, 32, 0},
	{12, 2, 3, 1, 0, 0, 14, 26, 0},
	{12, 2, 3, 1, 0, 0, 0, 26, 0},
}

// wholeRoom is the last of the rooms that a bare figure makes do with.
const wholeRoom = 4

// roomMost is up to where parts grow when there is more.
var roomMost = room{lead: 150, trail: 118, gap: 40}

// lane is the height of a replica.
func (s *scene) laneHeight(l *lane) float32 {
	r := &s.room
	lead := r.slots*float32(s.memories(l.partID)) + r.ruler + r.lead + s.readersHeight(l)
	if s.ruled(l.partID) {
		lead += r.ruling
	}
	return draw.Lerp(r.trail, lead, l.leads)
}

func (s *scene) hostHeight(h *host) float32 {
	sum := float32(0)
	for i := range h.lanes {
		if l := s.laneHeight(&h.lanes[i]); l > 0 {
			sum += l + s.room.pad
		}
	}
	if sum == 0 {
		return 0
	}
	return sum + s.room.pad
}

// fill is the height of all brokers.
func (s *scene) fill() float32 {
	sum := -s.room.gap
	for i := range s.hosts {
		if h := s.hostHeight(&s.hosts[i]); h > 0 {
			sum += h + s.room.gap
		}
	}
	return sum
}

// arrange finds the roomiest way to stand all brokers in a height.
func (s *scene) arrange(height float32) {
	for i, r := range rooms {
		if s.slim {
			r.text = min(r.text, theme.Body)
		}
		if !s.in.Cue.Parts.Shows("followers") {
			r.trail = 0
		}
		if !s.in.Cue.Parts.Shows("producer-state") {
			r.slots, r.ruling = 0, 0
		}
		r.text = max(r.text, s.T.Least)
		s.room = r
		if i == wholeRoom {
			s.in.Need(height, s.fill())
		}
		if s.fill() <= height {
			break
		}
	}
	r, most := &s.room, roomMost
	if r.trail == 0 {
		most.trail = 0
	}
	want := float32(len(s.hosts)-1) * (most.gap - r.gap)
	for i := range s.hosts {
		for _, l := range s.hosts[i].lanes {
			want += draw.Lerp(max(most.trail-r.trail, 0), max(most.lead-r.lead, 0), l.leads)
		}
	}
	if rest := height - s.fill(); rest > 0 && want > 0 {
		t := min(rest/want, 1)
		r.gap = draw.Lerp(r.gap, most.gap, t)
		r.lead = draw.Lerp(r.lead, max(most.lead, r.lead), t)
		r.trail = draw.Lerp(r.trail, max(most.trail, r.trail), t)
	}
}

// ruled tells that a broker decides something about the partition that wants a word.
func (s *scene) ruled(id partID) bool {
	list := s.in.Overview.Deliveries.Decisions
	for i := range list {
		if e := &list[i].Event; e.Topic == id.topic && e.Part == id.part {
			return true
		}
	}
	return false
}
