package consumer

import (
	"highwater/core/log"
	"highwater/core/why"
)

// NoLatestOffset: the position must move to the end of the log, and the leader responds with
// OFFSET_NOT_AVAILABLE.
const NoLatestOffset Wait = "offset-not-available"

// NeedsLatest reports whether a position cannot be used until the leader has named its latest
// offset.
func (c *Config) NeedsLatest(p *Position, l *log.Log) bool {
	if p.Seek != "" {
		return p.Seek == Latest
	}
	_, reason := c.Validate(p, l)
	return c.Reset == Latest &&
		(reason == why.NoCommittedOffset || reason == why.PositionOutOfRange)
}
