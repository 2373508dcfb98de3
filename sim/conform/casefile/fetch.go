package casefile

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/replica"
)

// fetchRounds bounds the requests of one `fetch`, so that two logs whose epochs contradict their
// batches cannot send each other round for ever. Every round appends a segment or cuts the
// follower.
const fetchRounds = 1 << 12

// fetching is a follower that copies from a leader until it has everything
// (AbstractFetcherThread).
type fetching struct {
	r         *runner
	f, l      *log.Log
	truncated []string
	ranges    []string
}

func (r *runner) fetch(f, l *log.Log) []string {
	c := fetching{r: r, f: f, l: l}
	for range fetchRounds {
		done, code := c.round()
		if code != errcode.None {
			return one("error %s", code)
		}
		if done {
			return one("%s", c.outcome())
		}
	}
	return one("error the follower does not come to an end")
}

func (c *fetching) outcome() string {
	out := "ok"
	if len(c.truncated) > 0 {
		out += " truncated=" + strings.Join(c.truncated, ",")
	}
	ranges := none
	if len(c.ranges) > 0 {
		ranges = strings.Join(c.ranges, ",")
	}
	return fmt.Sprintf("%s %s leo=%d hw=%d", out, ranges, c.f.EndOffset, c.f.HW)
}

// round sends one fetch and does what the answer asks for. It is done when there is no more data.
func (c *fetching) round() (done bool, code errcode.Code) {
	got := replica.Read(c.l, replica.Ask(c.f, api.TP{}, c.r.epoch), log.ReadLogEnd, readMax)
	if got.Code == errcode.OffsetOutOfRange {
		return c.outOfRange()
	}
	a := replica.Apply(c.f, &got, c.r.epoch, c.r.now)
	if a.Code != errcode.None {
		return false, a.Code
	}
	switch {
	case got.Diverges:
		c.cut(&a)
		return false, errcode.None
	case !a.Appended:
		return true, errcode.None
	}
	c.ranges = append(c.ranges, fmt.Sprintf("%d..%d", a.First, a.Last))
	return false, errcode.None
}

// outOfRange asks the leader for its ends. A follower that lies within them, and yet was refused,
// would ask for ever.
func (c *fetching) outOfRange() (done bool, code errcode.Code) {
	a, askStart := replica.LeaderEnds(c.f, c.l.EndOffset, c.r.now)
	if askStart {
		if a = replica.LeaderBegins(c.f, c.l.LogStart, c.r.now); !a.Cut {
			return false, errcode.OffsetOutOfRange
		}
	}
	c.cut(&a)
	return false, errcode.None
}

func (c *fetching) cut(a *replica.Applied) {
	c.truncated = append(c.truncated, fmt.Sprint(a.Truncation.End))
}
