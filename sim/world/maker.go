package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/mirrormaker"
	"highwater/core/record"
)

// MirrorMaker is a connect-mirror-maker process between two clusters. It runs beside its target.
type MirrorMaker struct {
	ID   api.NodeID
	Name string
	// Ends are its clusters, by mirrormaker.Side.
	Ends [2]int
	// Up says that the process runs. Of one that does not, or is starting, only Worker.Config
	// counts.
	Up      bool
	Startup Startup
	Worker  mirrormaker.Worker
	// HasStorage marks the ends at which any of its lives has created the topics of a worker.
	HasStorage [2]bool
	// Clients are its producers, Errands what it has asked for besides.
	Clients []Producer
	Errands []Errand
	// Ledgers are how far __consumer_offsets of each end went when it was told last.
	Ledgers [2]int64
	// Partitions is how many the source had then.
	Partitions int
	// TopicRevision tells the topics and configs that both ends had then from any others, and so
	// the target's quorum and number of active brokers.
	TopicRevision int

	kept key.Kept
}

// Startup is what a MirrorMaker still waits for before all its workers run. Unlike an Errand, it
// has a deadline, at which the process exits.
type Startup struct {
	// Unanswered are the ends that it has yet to reach.
	Unanswered []mirrormaker.Side
	// LacksStorage marks the ends whose worker cannot create its own topics.
	LacksStorage [2]bool
	// At is its next attempt.
	At, Deadline api.Time
}

// IsPending reports whether anything is still waited for.
func (u *Startup) IsPending() bool { return len(u.Unanswered) > 0 || u.LacksStorage != [2]bool{} }

func (u *Startup) mix(k *key.Key) {
	k.Two(int64(len(u.Unanswered)), key.Flag(u.LacksStorage[0])|key.Flag(u.LacksStorage[1])<<1)
	for _, side := range u.Unanswered {
		k.Int(int64(side))
	}
	if u.IsPending() {
		k.Time(int64(u.At))
		k.Time(int64(u.Deadline))
	}
}

// IsStarting reports whether the process runs, but not yet the worker that copies.
func (m *MirrorMaker) IsStarting() bool {
	return len(m.Startup.Unanswered) > 0 || m.Startup.LacksStorage[mirrormaker.Target]
}

// Errand is a request of a MirrorMaker that is being carried out.
type Errand struct {
	mirrormaker.Request
	// At is when the request arrives or, once it is done and on its way Back, the answer does;
	// api.Never while there is nothing to answer yet.
	At     api.Time
	Back   bool
	Answer mirrormaker.Body
	// Client, First and Offsets are the producer that sends records, the first of its sends, and
	// what came of them: -1 as long as nothing did.
	Client  api.NodeID
	First   int64
	Offsets []int64
	// OwesCommit is set while a send blocks, and so keeps the task from committing its transaction.
	OwesCommit bool
}

// IsWaiting reports whether the errand waits for a change in its cluster, and has not reached a
// producer.
func (e *Errand) IsWaiting() bool { return e.At == api.Never && e.Client == 0 }

// EditMaker returns MirrorMaker i so that it may be changed.
func (w *World) EditMaker(i int) *MirrorMaker {
	if w.owned.makers&(1<<i) == 0 {
		m := *w.Makers[i]
		m.Worker = m.Worker.Clone()
		m.Startup.Unanswered = slices.Clone(m.Startup.Unanswered)
		m.Clients = slices.Clone(m.Clients)
		for j := range m.Clients {
			m.Clients[j].Client = m.Clients[j].Client.Clone()
			m.Clients[j].Sends.List = slices.Clone(m.Clients[j].Sends.List)
		}
		m.Errands = slices.Clone(m.Errands)
		for j := range m.Errands {
			m.Errands[j].Offsets = slices.Clone(m.Errands[j].Offsets)
		}
		w.Makers[i] = &m
		w.owned.makers |= 1 << i
	}
	w.Makers[i].kept = key.Kept{}
	return w.Makers[i]
}

// MakerIndex finds the place of a MirrorMaker by the id of the process or of one of its clients, -1
// if there is none.
func (w *World) MakerIndex(id api.NodeID) int {
	return slices.IndexFunc(w.Makers, func(m *MirrorMaker) bool { return m.ID == id.Process() })
}

// MakerOf finds a MirrorMaker, to be read only; nil if there is none.
func (w *World) MakerOf(id api.NodeID) *MirrorMaker {
	if i := w.MakerIndex(id); i >= 0 {
		return w.Makers[i]
	}
	return nil
}

// Maker finds a MirrorMaker by name, to be read only; nil if there is none.
func (w *World) Maker(name string) *MirrorMaker {
	for _, m := range w.Makers {
		if m.Name == name {
			return m
		}
	}
	return nil
}

// Translation is where a group that stands at Upstream in the source of a MirrorMaker goes on in
// the copy. Again counts the records that it gets twice then, -1 if nobody knows that any more.
type Translation struct {
	mirrormaker.Checkpoint
	Again int64
}

// Translations are those that a MirrorMaker which runs has written down.
func (w *World) Translations(m *MirrorMaker) []Translation {
	var out []Translation
	for _, c := range m.Worker.Checkpoints() {
		t := Translation{Checkpoint: c, Again: -1}
		source := w.findTopic(m.Ends[mirrormaker.Source], m.Worker.Config.Original(c.Topic))
		if l := w.side(source, c.Number).Log; l != nil && c.Since >= 0 {
			t.Again = 0
			Poll(l, false, c.Since, func(r *record.Record) bool {
				if r.Offset < c.Upstream {
					t.Again++
				}
				return r.Offset < c.Upstream
			})
		}
		out = append(out, t)
	}
	return out
}

// makersClient finds a producer of a MirrorMaker.
func (w *World) makersClient(id api.NodeID) *Producer {
	if m := w.MakerOf(id); m != nil {
		return m.Client(id)
	}
	return nil
}

// Client finds a producer of the MirrorMaker, nil if there is none.
func (m *MirrorMaker) Client(id api.NodeID) *Producer {
	for i := range m.Clients {
		if m.Clients[i].ID == id {
			return &m.Clients[i]
		}
	}
	return nil
}

// Mix hands the MirrorMaker to a key.
func (m *MirrorMaker) Mix(k *key.Key) {
	k.Text(m.Name)
	k.Two(int64(m.ID)<<1|key.Flag(m.Up), int64(m.Ends[0])<<8|int64(m.Ends[1]))
	k.Two(m.Ledgers[0], m.Ledgers[1])
	k.Two(int64(m.Partitions), int64(m.TopicRevision))
	m.Startup.mix(k)
	k.Int(key.Flag(m.HasStorage[0]) | key.Flag(m.HasStorage[1])<<1)
	m.Worker.Mix(k, m.ID.Number())
	k.Two(int64(len(m.Clients)), int64(len(m.Errands)))
	for i := range m.Clients {
		m.Clients[i].Mix(k)
	}
	for i := range m.Errands {
		m.Errands[i].mix(k, m.ID.Number())
	}
}

func (e *Errand) mix(k *key.Key, owner int) {
	e.Request.Mix(k, owner)
	k.Time(int64(e.At))
	k.Int(key.Flag(e.Back) | key.Flag(e.Answer != nil)<<1 | key.Flag(e.OwesCommit)<<2)
	if e.Answer != nil {
		e.Answer.Mix(k)
	}
	k.Two(int64(e.Client), int64(len(e.Offsets)))
	if e.Client != 0 {
		k.ID(key.Sends.Of(e.Client.Number()), e.First)
	}
	for _, offset := range e.Offsets {
		k.Int(offset)
	}
}
