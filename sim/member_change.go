package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// processingMax keeps the end of the largest batch within the simulated time.
const processingMax = api.Hour

func checkProcessing(span api.Span) error {
	if span < 0 || span > processingMax {
		return &line.Error{Key: line.ErrRange, Got: span.String(),
			Want: "0 to " + processingMax.String()}
	}
	return nil
}

// protocolFirst moves group.protocol before the consumer configs that depend on it.
func protocolFirst(list []metadata.Setting) (sorted []metadata.Setting) {
	for _, first := range []bool{true, false} {
		for _, x := range list {
			if (x.Key == "group.protocol") == first {
				sorted = append(sorted, x)
			}
		}
	}
	return sorted
}

// fitsGroup rejects a member whose group runs with the other group.protocol. Kafka can mix the two
// during a migration, which is not modelled.
func fitsGroup(m *world.Member, members []world.Member) error {
	for i := range members {
		other := &members[i]
		isPeer := other.ID != m.ID && other.CopyOf != m.ID &&
			other.Group == m.Group && other.Cluster == m.Cluster
		if isPeer && other.Live() && other.Config.Classic != m.Config.Classic {
			return &line.Error{Key: line.ErrOtherProtocol, Got: other.Name}
		}
	}
	return nil
}

// changeMembers performs the commands that can name a whole group.
func (s *step) changeMembers(c *world.Command) error {
	var members []*world.Member
	for i := range s.w.Members {
		m := &s.w.Members[i]
		if m.Name == c.Who || m.Group == c.Group && m.Cluster == s.at && m.CopyOf == 0 {
			members = append(members, m)
		}
	}
	switch {
	case len(members) == 0 && c.Who != "":
		return &line.Error{Key: line.ErrNotMember, Got: c.Who}
	case len(members) == 0:
		return &line.Error{Key: line.ErrNoMembers, Got: c.Group}
	case c.Verb == world.RestartGroup:
		return s.restartGroup(members, c.Settings)
	}
	if err := checkProcessing(c.Span); err != nil {
		return err
	}
	if !slices.ContainsFunc(members, func(m *world.Member) bool { return m.Processing != c.Span }) {
		return &line.Error{Key: line.ErrAlready}
	}
	for _, m := range members {
		m.Processing = c.Span
		if reader := s.copyReader(m); reader != nil {
			reader.Processing = c.Span
		}
	}
	return nil
}
