package compare

// verdict names what has happened to a key, and in which replica.
type verdict struct {
	kind    Kind
	replica int
	// ambiguous says that the files also fit the kind otherwise, in the other replica.
	ambiguous bool
	otherwise Kind
}

func proven(kind Kind, replica int) verdict { return verdict{kind: kind, replica: replica} }

func probably(kind Kind, replica int, otherwise Kind) verdict {
	return verdict{kind, replica, true, otherwise}
}

// judge starts from the newest record that either replica returns for the key. If it was committed,
// a replica with an older value is wrong. If it was aborted, its own replica is. A replica without
// a value proves nothing, because it may have compacted a later delete away.
//
// longerAbort says that a later aborted transaction begins earlier in the record's replica.
func (s *subject) judge(uncompacted, longerAbort bool) verdict {
	newer := s.newer()
	older := 1 - newer
	read, hidden, tombstone := &s.read[newer], &s.hidden[newer], s.at[newer]&1 == 1
	// ifCommitted is the fault of the other replica if the record is the key's latest.
	ifCommitted := RecordMissing
	switch {
	case read.shared:
		ifCommitted = CommittedBecomesAborted
	case tombstone:
		ifCommitted = DeletedComesBack
	}
	// Compaction cannot explain why the other replica does not return the record.
	unexplained := read.shared || uncompacted
	switch {
	case read.provenAborted():
		return proven(AbortedBecomesCommitted, newer)
	case read.lacksMarker(false) && !tombstone && !uncompacted:
		// Compaction removes a COMMIT only after its records, so the value is stale either way.
		return proven(AbortedBecomesCommitted, newer)
	case read.lacksMarker(false):
		return probably(AbortedBecomesCommitted, newer, ifCommitted)
	case read.provenCommitted() && (unexplained || !gone(s.at[older])):
		return proven(ifCommitted, older)
	case unexplained:
		return probably(ifCommitted, older, AbortedBecomesCommitted)
	case hidden.offset > read.offset && hidden.provenCommitted():
		return proven(CommittedBecomesAborted, newer)
	case hidden.offset > read.offset && hidden.lacksMarker(true), longerAbort && !tombstone:
		return probably(CommittedBecomesAborted, newer, ifCommitted)
	case s.at[older] == none:
		return probably(DeletedComesBack, newer, ifCommitted)
	case read.provenCommitted():
		return probably(ifCommitted, older, DeletedComesBack)
	case read.bumped:
		return probably(ifCommitted, older, AbortedBecomesCommitted)
	}
	return probably(AbortedBecomesCommitted, newer, ifCommitted)
}

// newer is the replica that returns the newer record.
func (s *subject) newer() int {
	if s.at[1] > s.at[0] {
		return 1
	}
	return 0
}
