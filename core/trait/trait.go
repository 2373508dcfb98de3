package trait

// Set is a set of traits.
type Set uint8

const (
	// Routine events are hidden when they are about an internal topic.
	Routine Set = 1 << iota
	// Retried events come with every retry, so a jump shows only the first. Events with an error
	// code count as retried without this trait.
	Retried
	// Change events go into the sandbox's event list, each as an entry.
	Change
	// Recurring events go into that list once between two changes.
	Recurring
)
