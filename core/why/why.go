package why

import "strconv"

// Why is the reason of one outcome.
type Why uint16

// None is the zero value: nothing to explain.
const None Why = 0

// Every topic starts at its own hundred and keeps its codes in its own file.
const (
	logBase         Why = 100
	producerBase    Why = 200
	cleanerBase     Why = 300
	clientBase      Why = 400
	networkBase     Why = 500
	replicationBase Why = 600
	fileBase        Why = 700
	txnBase         Why = 800
	coordinateBase  Why = 900
	mirrorBase      Why = 1000
	syncBase        Why = 1100
	tierBase        Why = 1200
	configBase      Why = 1300
	groupBase       Why = 1400
	failureBase     Why = 1600
)

type block struct {
	base Why
	keys []string
}

var blocks = []block{
	{logBase, logKeys[:]},
	{producerBase, producerKeys[:]},
	{cleanerBase, cleanerKeys[:]},
	{clientBase, clientKeys[:]},
	{networkBase, networkKeys[:]},
	{replicationBase, replicationKeys[:]},
	{fileBase, fileKeys[:]},
	{txnBase, txnKeys[:]},
	{coordinateBase, coordinateKeys[:]},
	{mirrorBase, mirrorKeys[:]},
	{syncBase, syncKeys[:]},
	{tierBase, tierKeys[:]},
	{configBase, configKeys[:]},
	{groupBase, groupKeys[:]},
	{failureBase, failureKeys[:]},
}

// Key returns the stable name of the reason, such as "segment-full".
func (w Why) Key() string {
	if w == None {
		return "none"
	}
	for _, b := range blocks {
		if w >= b.base && int(w-b.base) < len(b.keys) {
			return b.keys[w-b.base]
		}
	}
	return "why-" + strconv.Itoa(int(w))
}

// Basis is what an answer to "why?" rests on.
type Basis uint8

// What there is to rest on: Kafka as it is released; a proposal that no release has; and what
// Highwater has decided where public texts of a proposal say nothing.
const (
	Released Basis = iota
	Proposed
	Decided
)

// Basis tells what the reason rests on.
func (w Why) Basis() Basis {
	switch w {
	case MirrorSilent, MirrorNotRaised, MirrorRefused, MirrorOvertaken:
		return Decided
	}
	if w >= coordinateBase && w < coordinateBase+100 || w >= mirrorBase && w < mirrorBase+100 {
		return Proposed
	}
	return Released
}

// String returns the key.
func (w Why) String() string { return w.Key() }

// All returns every reason in ascending order, without None.
func All() []Why {
	var all []Why
	for _, b := range blocks {
		for i := range b.keys {
			all = append(all, b.base+Why(i))
		}
	}
	return all
}

// Parse finds a reason by its key, None if there is none.
func Parse(key string) Why {
	for _, b := range blocks {
		for i := range b.keys {
			if b.keys[i] == key {
				return b.base + Why(i)
			}
		}
	}
	return None
}
