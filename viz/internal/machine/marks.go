package machine

// Saved is the records that the other world harmed and this one has not, where a replay rests.
type Saved struct {
	// Label is the word on each one's badge.
	Label   string
	Records []Record
}

// Record names a record of the machine's partition in any world, whatever its offset is there.
type Record struct {
	// Without a Value, it is the newest record of its Key, which may be a tombstone.
	Key, Value string
}
