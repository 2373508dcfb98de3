package wire

import (
	"highwater/viz/internal/parts/logrow"
)

// readersHeight is the room under a leader's log for the pointers of consumers.
func (s *scene) readersHeight(l *lane) float32 {
	if s.room.ruler == 0 || !logrow.IsRead(s.in, l.topic, l.part, true, logrow.Anywhere) &&
		len(logrow.Readers(s.in.AtStop(), 0, l.topic, l.part)) == 0 {
		return 0
	}
	return s.room.text + 4
}

// readers are the positions and committed offsets in a partition.
func (s *scene) readers(l *lane) []logrow.Reader {
	if s.readersHeight(l) == 0 {
		return nil
	}
	return logrow.Readers(s.in, 0, l.topic, l.part)
}
