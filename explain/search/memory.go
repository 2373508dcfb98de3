package search

// DefaultMemoryMB is the memory budget of the CLI and the desktop app. DefaultStates fit in it.
const DefaultMemoryMB = 512

const (
	// reservedMB is for the program, the set-up and the states on the workers' paths.
	reservedMB = 60
	// bytesPerState is twice what a state's key and node take at most, to leave room for garbage.
	bytesPerState = 200
)

// memoryFull tells whether the estimated memory use has reached the budget.
func (s *Search) memoryFull() bool {
	budget := s.options.MemoryMB
	return budget > 0 && reservedMB+len(s.nodes)/(1_000_000/bytesPerState) >= budget
}
