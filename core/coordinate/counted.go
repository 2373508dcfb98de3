package coordinate

import "highwater/core/api"

// ReportOf returns the last report that the leader has from a replica, itself included, and whether
// that report counts towards the minimum.
func (c *Coordinator) ReportOf(node api.NodeID) (report Report, counted bool) {
	if node == c.Self.Node {
		return c.Report, true
	}
	if i := c.peer(node); i >= 0 {
		return c.Peers[i].Report, c.counts(&c.Peers[i])
	}
	return NoReport, false
}
