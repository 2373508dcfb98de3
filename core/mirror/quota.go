package mirror

import "highwater/core/api"

// Quota holds the copies of a broker to mirror.replication.throttled.rate. Once a second has had
// its bytes, nothing more is fetched in it; what a fetch brought beyond them is a charge on the
// following ones.
type Quota struct {
	Charged int64
	// Ends is when the second ends that is charged.
	Ends api.Time
}

// Charge counts what was copied in the second that ends at a moment. It tells whether there may be
// more in it.
func (q *Quota) Charge(bytes, rate int64, ends api.Time) bool {
	passed := int64((ends - q.Ends) / api.Time(api.Second))
	q.Charged -= min(passed, q.Charged/rate+1) * rate
	q.Charged, q.Ends = max(q.Charged, 0)+bytes, ends
	return q.Charged < rate
}
