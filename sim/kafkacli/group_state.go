package kafkacli

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/txn"
	"highwater/sim/line"
	"highwater/text/sorting"
)

// consumerGroup is what the coordinator says of a group (ConsumerGroupDescription).
type consumerGroup struct {
	name, kind, state, assignor string
	epoch                       int32 // -1 in a classic group
	members                     []member
	committed                   []group.Offset
}

type member struct {
	id, instance, client string
	epoch                int32 // -1 in a classic group
	topic                int32
	assigned, target     []int32
}

// groups returns the cluster's groups by name. One that has only ever had offsets is classic.
func (r *request) groups() (list []consumerGroup) {
	for i := range r.w.Groups {
		if g := &r.w.Groups[i]; g.Cluster == r.at && g.State() != "Dead" {
			list = append(list, r.groupWithMembers(i))
		}
	}
	offsets := r.image().TopicIndex(metadata.ConsumerOffsets)
	if offsets < 0 { // no group has a coordinator
		return nil
	}
	for part := range r.image().Topics[offsets].Partitions() {
		leader := r.cluster().LeaderReplica(offsets, part)
		if leader == nil {
			continue
		}
		for _, c := range group.All(leader.Log) {
			i := slices.IndexFunc(list, func(g consumerGroup) bool { return g.name == c.Group })
			if i < 0 {
				i, list = len(list), append(list, consumerGroup{name: c.Group, kind: "Classic",
					state: "Empty", assignor: "-", epoch: -1})
			}
			list[i].committed = append(list[i].committed, c.Offset)
		}
	}
	list = slices.DeleteFunc(list, func(g consumerGroup) bool { return r.coordinator(g.name) == 0 })
	sorting.Stable(list, func(a, b consumerGroup) int { return cmp.Compare(a.name, b.name) })
	return list
}

func (r *request) groupWithMembers(index int) consumerGroup {
	g := &r.w.Groups[index]
	out := consumerGroup{name: g.Name, kind: "Consumer", state: g.State(), assignor: "uniform",
		epoch: g.Epoch}
	if g.Classic.On {
		out.kind, out.assignor, out.epoch = "Classic", cmp.Or(g.Assignor(), "-"), -1
	}
	for i := range g.Sessions {
		s := &g.Sessions[i]
		m := member{id: uuid(s.Client, s.Incarnation), client: r.w.MemberByID(s.Client).Name,
			instance: s.InstanceID, epoch: s.Epoch, topic: s.Topic}
		if g.Classic.On {
			h := hex.EncodeToString(digest(s.Client, s.Incarnation))
			m.epoch, m.id = -1, strings.Join([]string{cmp.Or(m.instance, m.client), h[:8], h[8:12],
				h[12:16], h[16:20], h[20:]}, "-")
		}
		for p := range int32(len(r.image().Topics[s.Topic].Parts)) {
			if r.w.Described(g, s).Has(p) {
				m.assigned = append(m.assigned, p)
			}
			if s.Target.Has(p) && !g.Classic.On {
				m.target = append(m.target, p)
			}
		}
		out.members = append(out.members, m)
	}
	return out
}

// offsetsOf returns the partition that a group hashes to, unless no group has used that yet.
func (r *request) offsetsOf(name string) (tp api.TP, exists bool) {
	tp.Topic = r.image().TopicIndex(metadata.ConsumerOffsets)
	if tp.Topic < 0 {
		return tp, false
	}
	tp.Partition = txn.PartitionFor(name, int32(len(r.image().Topics[tp.Topic].Parts)))
	return tp, r.image().Partition(tp) != nil
}

// coordinator returns the broker that serves a group, or 0.
func (r *request) coordinator(name string) api.NodeID {
	tp, exists := r.offsetsOf(name)
	if !exists {
		return 0
	}
	id, _ := r.w.ActiveLeader(r.at, tp)
	return id
}

// selectedGroups returns the groups of --group or --all-groups. With mayBeNew, a group that does
// not exist is an empty one.
func (r *request) selectedGroups(mayBeNew bool) (list []consumerGroup, err error) {
	all := r.groups()
	if which, err := r.exactlyOne("--group", "--all-groups"); which != "--group" {
		return all, err
	}
	var names []string
	for _, g := range all {
		names = append(names, g.name)
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(r.values["--group"]))) {
		_, hasPartition := r.offsetsOf(name)
		switch i := slices.Index(names, name); {
		case i >= 0:
			list = append(list, all[i])
		case hasPartition && r.coordinator(name) == 0:
			return nil, &line.Error{Key: line.ErrLeaderless, Got: metadata.ConsumerOffsets}
		case mayBeNew:
			list = append(list, consumerGroup{name: name, state: "Empty"})
		default:
			return nil, &line.Error{Key: line.ErrUnknownGroup, Got: name,
				Hint: line.Nearest(name, names)}
		}
	}
	return list, nil
}

// offset returns what a group has committed; offset and epoch are -1 if it has not.
func (g *consumerGroup) offset(topic string, partition int32) group.Offset {
	for _, o := range g.committed {
		if o.Topic == topic && o.Partition == partition {
			return o
		}
	}
	return group.Offset{Topic: topic, Partition: partition, Offset: -1, Epoch: -1}
}

func byPartition(a, b group.Offset) int {
	return cmp.Or(cmp.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
}
