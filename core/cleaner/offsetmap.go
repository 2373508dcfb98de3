package cleaner

import (
	"crypto/md5"
	"encoding/binary"
	"math"
)

const (
	// hashSize is the length of an MD5 digest.
	hashSize = md5.Size
	// SlotSize is the number of bytes a key needs: its hash and an offset.
	SlotSize = hashSize + 8
	// firstSlots is the size at which a table begins.
	firstSlots = 64
	// growNum and growDen are the fullness from which a table below its limit grows by half. Up to
	// roomy slots (24 MiB) it is never more than half full and doubles, so that most keys are found
	// at the first place.
	growNum, growDen = 4, 5
	roomy            = 1 << 20
	// together is how many keys are looked for at once. A place in a large table takes long to come
	// from memory, and the places of many keys take hardly longer than one if all are asked for
	// before the first is needed.
	together = 64
)

// hashed is a key by its hash, with the offset that is to be stored under it or was found there.
type hashed struct {
	hash   [hashSize]byte
	offset int64
}

// OffsetMap is Kafka's SkimpyOffsetMap: the newest offset of every key of the dirty part, 24 bytes
// a key and no key bytes at all. Two keys with the same MD5 would be one key.
//
// The table is open addressed with Kafka's probing. It begins small and grows up to the number
// of slots that it was given, since a simulated pass is often tiny; what Get answers does not
// depend on the size of the table. That is not visible from outside either: Size, Full and Latest
// speak of the given slots.
type OffsetMap struct {
	table  []byte
	slots  uint32
	limit  int64
	size   int64
	usable int64
	latest int64
	// waiting are the newest puts, which go into the table together.
	waiting []hashed
	// touched keeps the compiler from leaving out what touch reads.
	touched byte
}

// NewOffsetMap makes a map of the given number of slots, of which nine tenths may be used
// (log.cleaner.io.buffer.load.factor).
func NewOffsetMap(slots int64) *OffsetMap {
	m := &OffsetMap{limit: slots, usable: Usable(slots), latest: -1,
		waiting: make([]hashed, 0, together)}
	m.resize(min(slots, firstSlots))
	return m
}

// Usable is the number of keys that a map of that many slots takes: floor(0.9 x slots).
func Usable(slots int64) int64 { return slots/10*9 + slots%10*9/10 }

// Size is the number of keys in the map.
func (m *OffsetMap) Size() int64 {
	m.settle()
	return m.size
}

// Full tells that the map takes no further record, not even one of a key that it has.
func (m *OffsetMap) Full() bool {
	return m.size+int64(len(m.waiting)) >= m.usable && m.Size() >= m.usable
}

// Latest is the offset up to which the log has been read into the map, -1 before the first.
func (m *OffsetMap) Latest() int64 { return m.latest }

// UpdateLatest notes that the log has been read up to that offset.
func (m *OffsetMap) UpdateLatest(offset int64) { m.latest = offset }

// Bytes is the memory that the table takes now.
func (m *OffsetMap) Bytes() int { return len(m.table) }

// Get gives the offset of the key, or -1.
func (m *OffsetMap) Get(key []byte) int64 {
	one := [1]hashed{{hash: md5.Sum(key)}}
	m.lookUp(one[:])
	return one[0].offset
}

// lookUp gives the offsets of some keys, or -1.
func (m *OffsetMap) lookUp(keys []hashed) {
	m.settle()
	m.touch(keys)
	for i := range keys {
		k := &keys[i]
		k.offset = -1
		if at, found := m.find(&k.hash); found {
			k.offset = int64(binary.BigEndian.Uint64(m.table[at+hashSize:]))
		}
	}
}

// touch brings the places where a search for these keys begins.
func (m *OffsetMap) touch(keys []hashed) {
	for i := range keys {
		m.touched |= m.table[m.position(&keys[i].hash, 0)]
	}
}

func (m *OffsetMap) put(k hashed) {
	m.latest = k.offset
	m.waiting = append(m.waiting, k)
	if len(m.waiting) == together {
		m.settle()
	}
}

// settle moves what is waiting into the table.
func (m *OffsetMap) settle() {
	m.touch(m.waiting)
	for i := range m.waiting {
		m.store(&m.waiting[i])
	}
	m.waiting = m.waiting[:0]
}

func (m *OffsetMap) store(k *hashed) {
	at, found := m.find(&k.hash)
	if !found {
		if slots := min(m.wanted(), m.limit, math.MaxInt32); slots > int64(m.slots) {
			m.resize(slots)
			at, _ = m.find(&k.hash)
		}
		copy(m.table[at:], k.hash[:])
		m.size++
	}
	binary.BigEndian.PutUint64(m.table[at+hashSize:], uint64(k.offset))
}

// wanted is how many slots the table should have for one key more.
func (m *OffsetMap) wanted() int64 {
	slots := int64(m.slots)
	switch {
	case slots < roomy && m.size*2 >= slots:
		return slots * 2
	case m.size*growDen >= slots*growNum:
		return slots + slots/2
	}
	return slots
}

// find gives the place of the hash, or the free place where it belongs. A table is never full:
// Put is only called below nine tenths. Behind the bytes of the hash the probes go from slot to
// slot, once around, or first down to 0 and then up if the number was negative: twice as many as
// there are slots have seen them all.
func (m *OffsetMap) find(hash *[hashSize]byte) (at int, found bool) {
	head := binary.LittleEndian.Uint64(hash[:])
	tail := binary.LittleEndian.Uint64(hash[8:])
	for attempt := range hashSize + 2*int(m.slots) {
		at = m.position(hash, attempt)
		slot := m.table[at : at+SlotSize : at+SlotSize]
		h, t := binary.LittleEndian.Uint64(slot), binary.LittleEndian.Uint64(slot[8:])
		if h|t|binary.LittleEndian.Uint64(slot[16:]) == 0 {
			return at, false
		}
		if h == head && t == tail {
			return at, true
		}
	}
	panic("the offset map is full: Put was called above nine tenths")
}

// position gives the place of a probe: first the four bytes of the hash that begin at the number
// of the attempt, and after the last four a step of one slot each (SkimpyOffsetMap.positionOf).
func (m *OffsetMap) position(hash *[hashSize]byte, attempt int) int {
	const last = hashSize - 4
	probe := int32(binary.BigEndian.Uint32(hash[min(attempt, last):]))
	probe += int32(max(0, attempt-last))
	if probe < 0 {
		probe = -probe
	}
	if probe < 0 {
		probe = 0
	}
	return int(uint32(probe)%m.slots) * SlotSize
}

// resize moves every entry to a table of that many slots.
func (m *OffsetMap) resize(slots int64) {
	old := m.table
	m.slots = uint32(slots)
	m.table = make([]byte, slots*SlotSize)
	for ; len(old) > 0; old = old[SlotSize:] {
		hash := [hashSize]byte(old)
		offset := binary.BigEndian.Uint64(old[hashSize:])
		if offset == 0 && hash == [hashSize]byte{} {
			continue
		}
		at, _ := m.find(&hash)
		copy(m.table[at:at+SlotSize], old)
	}
}
