package why

// Reasons of what is kept alike in two clusters besides the records: groups, topics, their
// settings.
const (
	// GroupHasMembers refuses an offset from outside: a consumer of the group is there and commits
	// by itself.
	GroupHasMembers Why = syncBase + iota
	// MakerNoTarget ends a MirrorMaker 2 at its start: its target has not answered in time.
	MakerNoTarget
	// MakerNoSource is the same for its source, which the worker for heartbeats needs.
	MakerNoSource
	// MakerNoStorage ends it because a worker cannot create the topics for its state.
	MakerNoStorage
	// ConfigMakerNeedsBrokers is a replication factor of MirrorMaker 2 above the number of brokers.
	ConfigMakerNeedsBrokers
	// TopicLimit is a copy that the simulator has no room for.
	TopicLimit
)

var syncKeys = [...]string{
	"group-has-members", "maker-no-target", "maker-no-source", "maker-no-storage",
	"config-maker-needs-brokers", "topic-limit",
}
