package sim

// SetFallsMax lets waits give up earlier; it returns what the limit was.
func SetFallsMax(n int) (before int) {
	before, fallsMax = fallsMax, n
	return before
}
