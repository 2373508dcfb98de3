package metadata

import (
	"cmp"

	"highwater/core/api"
)

// OffsetsRetention is offsets.retention.minutes.
func (c *Config) OffsetsRetention() api.Span {
	return api.Span(c.OffsetsRetentionMinutes) * api.Minute
}

// OffsetsCheckAfter returns the first periodic check for expired offsets after a time.
func (c *Config) OffsetsCheckAfter(t api.Time) api.Time {
	const defaultCheckMS = 600_000
	period := api.Span(cmp.Or(c.OffsetsCheckMS, defaultCheckMS)) * api.Millisecond
	return t.Add(period - api.Span(t)%period)
}
