package interval

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/sim/world"
)

// Kind is a kind of interval, as time= spells it.
type Kind string

// The kinds. docs/reference/scenes.md describes them.
const (
	Offline        Kind = "offline"
	Fencing        Kind = "fencing"
	Tombstone      Kind = "tombstone"
	Horizon        Kind = "horizon"
	Away           Kind = "away"
	Offsets        Kind = "offsets"
	Running        Kind = "running"
	AutoCommit     Kind = "auto-commit"
	Session        Kind = "session"
	Response       Kind = "response"
	RequestTimeout Kind = "request-timeout"
	RemoteRead     Kind = "remote-read"
	RemoteWait     Kind = "remote-wait"
	Retries        Kind = "retries"
	Cutover        Kind = "cutover"
	Mirroring      Kind = "mirroring"
	OffsetSync     Kind = "offset-sync"
	Segment        Kind = "segment"
	Roll           Kind = "roll"
	Wait           Kind = "wait"
	UntilCleaner   Kind = "until-cleaner"
	Age            Kind = "age"
	Compaction     Kind = "compaction"
	Retention      Kind = "retention"
)

// Argument is what follows a kind's colon.
type Argument uint8

// Without its broker or offset, a name stands for any. A client must be given.
const (
	NoArgument Argument = iota
	BrokerArgument
	OffsetArgument
	ClientArgument
)

// role is how an interval's end bears on the interval that races it.
type role uint8

const (
	plain    role = iota
	deadline      // the other must end before it
	awaited       // the other must last until it
)

type rule struct {
	kind     Kind
	argument Argument
	role     role
	// foreseeable says that a timer fixes the end from the start.
	foreseeable bool
	find        func(history, Name) []Interval
	// readSetting, which may be nil, gets the world at the start of an interval.
	readSetting func(*Interval, *world.World)
}

// rules yields them without allocating. They lead back to it, so they cannot be a variable.
func rules(yield func(rule) bool) {
	all := [...]rule{
		{kind: Offline, argument: BrokerArgument, find: history.outages},
		{kind: Fencing, argument: BrokerArgument, role: deadline, foreseeable: true,
			find: history.fencings, readSetting: readBrokerSession},
		{kind: Tombstone, argument: OffsetArgument, role: deadline, find: history.tombstones},
		{kind: Horizon, argument: OffsetArgument, role: deadline, find: history.horizons},
		{kind: Away, argument: ClientArgument, find: history.absences},
		{kind: Offsets, argument: ClientArgument, role: deadline, foreseeable: true,
			find: history.committedOffsets, readSetting: readOffsetsRetention},
		{kind: Running, argument: ClientArgument, find: history.runsAfterRead},
		{kind: AutoCommit, argument: ClientArgument, role: awaited, foreseeable: true,
			find: history.autoCommits, readSetting: readCommitInterval},
		{kind: Session, argument: ClientArgument, foreseeable: true, find: history.sessions,
			readSetting: readMemberSession},
		{kind: Response, argument: ClientArgument, find: history.responses},
		{kind: RequestTimeout, argument: ClientArgument, role: deadline, foreseeable: true,
			find: history.requestTimeouts},
		{kind: RemoteRead, argument: ClientArgument, find: history.remoteReads},
		{kind: RemoteWait, argument: ClientArgument, role: deadline, foreseeable: true,
			find: history.remoteWaits},
		{kind: Retries, role: deadline, foreseeable: true, find: history.retries},
		{kind: Cutover, find: history.cutovers},
		{kind: Mirroring, role: awaited, foreseeable: true, find: history.mirrorings},
		{kind: OffsetSync, role: awaited, foreseeable: true, find: history.offsetSyncs},
		{kind: Segment, find: history.activeSegments},
		{kind: Roll, role: deadline, foreseeable: true, find: history.activeSegments,
			readSetting: readAgeLimit},
		{kind: Wait, find: history.waits},
		{kind: UntilCleaner, argument: BrokerArgument, find: history.outagesUntilCleaner},
		{kind: Age, find: history.ages},
		{kind: Compaction, foreseeable: true, find: history.compactions},
		{kind: Retention, foreseeable: true, find: history.retentions},
	}
	slices.Values(all[:])(yield)
}

// Kinds lists all kinds.
func Kinds() (kinds []Kind) {
	for r := range rules {
		kinds = append(kinds, r.kind)
	}
	return kinds
}

func (k Kind) rule() rule {
	for r := range rules {
		if r.kind == k {
			return r
		}
	}
	panic("unknown kind of interval: " + string(k))
}

// Argument is what the kind is about.
func (k Kind) Argument() Argument { return k.rule().argument }

// IsDeadline reports whether it does harm to outlast an interval of this kind.
func (k Kind) IsDeadline() bool { return k.rule().role == deadline }

// IsAwaited reports whether it does harm to end before an interval of this kind does.
func (k Kind) IsAwaited() bool { return k.rule().role == awaited }

// Foreseeable reports whether the end is fixed from the start, so that it can be shown in advance.
func (k Kind) Foreseeable() bool { return k.rule().foreseeable }

// Name is an item of time=, such as offline:b3.
type Name struct {
	Kind Kind
	Of   string
}

// NamesMax is how many intervals a stop may name.
const NamesMax = 3

// Parse reads the items of time=. The item none stands for no interval.
func Parse(items []string) (names []Name, err error) {
	if len(items) > NamesMax {
		return nil, fmt.Errorf("time= has %d items; the limit is %d", len(items), NamesMax)
	}
	if slices.Equal(items, []string{"none"}) {
		return nil, nil
	}
	for _, item := range items {
		kind, of, _ := strings.Cut(item, ":")
		name := Name{Kind(kind), of}
		if err := name.check(); err != nil {
			return nil, fmt.Errorf("time=%.40s: %w", item, err)
		}
		names = append(names, name)
	}
	return names, nil
}

func (n Name) check() error {
	if !slices.Contains(Kinds(), n.Kind) {
		var known []string
		for _, kind := range Kinds() {
			known = append(known, string(kind))
		}
		return fmt.Errorf("expected none alone, or any of %s", strings.Join(known, ", "))
	}
	_, offsetErr := strconv.ParseUint(n.Of, 10, 62)
	switch argument := n.Kind.Argument(); {
	case argument == ClientArgument && n.Of == "":
		return fmt.Errorf("expected a client, as in %s:billing", n.Kind)
	case argument == NoArgument && n.Of != "":
		return fmt.Errorf("expected nothing after %s", n.Kind)
	case argument == OffsetArgument && n.Of != "" && offsetErr != nil:
		return fmt.Errorf("expected an offset, as in %s:2", n.Kind)
	}
	return nil
}
