package layout

import "slices"

// Controller is a voter of the KRaft quorum. One with a broker's ID runs in that broker's process.
type Controller struct {
	ID   int
	Rack string
	Down bool
}

// dedicated is the ID of a controller that is on no broker and has no ID in the input.
const dedicated = -1

// votersLeft counts the controllers that run after a failure.
func votersLeft(controllers []Controller, f *Failure) (n int) {
	for _, c := range controllers {
		if !c.Down && !slices.Contains(f.Brokers, c.ID) && (f.Zone == "" || c.Rack != f.Zone) {
			n++
		}
	}
	return n
}

// losesQuorum reports whether a failure leaves no majority of some known controllers.
func losesQuorum(controllers []Controller, f *Failure) bool {
	return len(controllers) > 0 && 2*votersLeft(controllers, f) <= len(controllers)
}

// quorumFault is a failure that loses the quorum, and the changes after which none does.
type quorumFault struct {
	failure int
	// start is set if the controllers that are down must run again.
	start bool
	// added are the zones of further controllers. An empty name is a new zone for each.
	added []string
	moved []controllerMove
}

type controllerMove struct {
	id   int
	zone string
}

// cureQuorum changes the controllers step by step, until every failure leaves a majority.
func (r *Result) cureQuorum(failure int) *quorumFault {
	const votersMin = 3
	fault, voters := &quorumFault{failure: failure}, slices.Clone(r.Layout.Controllers)
	for {
		lost := slices.IndexFunc(r.Failures, func(f Failure) bool {
			return losesQuorum(voters, &f)
		})
		switch {
		case lost < 0:
			return fault
		case slices.ContainsFunc(voters, func(c Controller) bool { return c.Down }):
			fault.start = true
			for i := range voters {
				voters[i].Down = false
			}
		case len(voters) < votersMin:
			zone := r.zoneWithRoom(voters, votersMin)
			fault.added = append(fault.added, zone)
			voters = append(voters, Controller{ID: dedicated, Rack: zone})
		default: // only a zone holds half of three or more voters
			i := slices.IndexFunc(voters, func(c Controller) bool {
				return c.Rack == r.Failures[lost].Zone
			})
			zone := r.zoneWithRoom(voters, len(voters))
			fault.moved = append(fault.moved, controllerMove{id: voters[i].ID, zone: zone})
			voters[i] = Controller{ID: dedicated, Rack: zone}
		}
	}
}

// zoneWithRoom names a zone that can take one more of size voters and still be lost, if any.
func (r *Result) zoneWithRoom(voters []Controller, size int) string {
	for _, zone := range r.Layout.zones() {
		held := len(voters) - votersLeft(voters, &Failure{Zone: zone})
		if 2*(held+1) < size {
			return zone
		}
	}
	return ""
}
