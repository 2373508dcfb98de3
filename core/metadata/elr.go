package metadata

import "slices"

const keyMinISR = "min.insync.replicas"

// ownMinISR returns the min.insync.replicas that a list of settings gives, or "".
func ownMinISR(settings []Setting) string {
	for _, s := range InForce(settings) {
		if s.Key == keyMinISR {
			return s.Value
		}
	}
	return ""
}

// clearELR applies a ClearElrRecord. The ELR's guarantee holds only for the min.insync.replicas
// under which it was built, so Kafka writes that record when a topic's own value changes, and for
// all topics whenever the cluster's is set (ConfigurationControlManager).
func (t *Topic) clearELR() {
	t.Parts = slices.Clone(t.Parts)
	for i := range t.Parts {
		p := &t.Parts[i]
		if len(p.ELR)+len(p.LastELR) > 0 {
			p.ELR, p.LastELR = nil, nil
			p.Epoch++
		}
	}
}
