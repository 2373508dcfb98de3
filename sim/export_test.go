package sim

// IsFailure reports whether an event may be left out when it repeats.
var IsFailure = isFailure

// RearmTasks makes the brokers' periodic tasks run at their next turn, even if they are idle.
func RearmTasks(r *Run) {
	s := step{w: r.W}
	for b := range r.W.AllBrokers() {
		r.W.EditBroker(b.ID).Stirred(r.W.Now)
		s.alarm(b.ID)
	}
}

// SetFallsMax lets waits give up earlier; it returns what the limit was.
func SetFallsMax(n int) (before int) {
	before, fallsMax = fallsMax, n
	return before
}

// SetMembersRest says whether members rest and sleep; it returns whether they did.
func SetMembersRest(rests bool) (before bool) {
	before, membersRest = membersRest, rests
	return before
}
