package actions

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// TargetNames are the names that the picture may give a thing.
func TargetNames(w *world.World, sel *view.Selection) []string {
	node, id := sel.Node.String(), strconv.FormatInt(sel.ID, 10)
	switch sel.Kind {
	case view.SelectMessage:
		return []string{"m" + id}
	case view.SelectClient:
		return []string{w.Name(sel.Node)}
	case view.SelectLink:
		return []string{w.Name(sel.Node) + "/b" + id}
	case view.SelectMirror:
		return []string{cluster.MirrorIn(w, sel.Node.Cluster(), sel.Topic, sel.Part).Name}
	case view.SelectBatch:
		return []string{w.Name(sel.Node) + "/B" + id}
	}
	if sel.Topic >= 0 {
		node = w.PartName(sel.Topic, sel.Part) + "/" + node
	}
	switch sel.Kind {
	case view.SelectRecord:
		return []string{node + "/" + id}
	case view.SelectSegment:
		return []string{node + "/" + id + ".log"}
	}
	return []string{node}
}

// ParseObject reads the name of a thing.
func ParseObject(thing string, w *world.World) (view.Selection, bool) {
	if sel, ok := netThing(thing, w); ok {
		return sel, true
	}
	if sel, ok := mirrorThing(thing, w); ok {
		return sel, true
	}
	if sel, ok := Resolve(w, thing); ok {
		return sel, true
	}
	sel := view.Selection{Topic: -1}
	id := ""
	for _, part := range strings.Split(thing, "/") {
		switch {
		case brokerCalled(part) != 0:
			sel.Node = brokerCalled(part)
		case strings.HasPrefix(part, "m") && isDigits(part[1:]):
			n, err := strconv.ParseInt(part[1:], 10, 64)
			return view.Selection{Kind: view.SelectMessage, ID: n}, err == nil
		case isDigits(strings.TrimSuffix(part, ".log")):
			id = part
		default:
			if !findPart(w, part, &sel) {
				return sel, false
			}
		}
	}
	if id == "" {
		sel.Kind = view.SelectBroker
		return sel, sel.Node > 0
	}
	sel.Topic, sel.Node = max(sel.Topic, 0), cmp.Or(sel.Node, 1)
	num, isSegment := strings.CutSuffix(id, ".log")
	n, err := strconv.ParseInt(num, 10, 64)
	sel.ID, sel.Kind = n, view.SelectRecord
	if isSegment {
		sel.Kind = view.SelectSegment
	}
	return sel, err == nil
}

// netThing reads the name of a client (orders), of its connection to a broker (orders/b1) or of one
// of its batches (orders/B3).
func netThing(thing string, w *world.World) (view.Selection, bool) {
	name, rest, more := strings.Cut(thing, "/")
	p := w.Producer(name)
	if m := w.Maker(name); m != nil && !more {
		return view.Selection{Kind: view.SelectClient, Node: m.ID, Topic: -1}, true
	}
	if p == nil {
		return view.Selection{}, false
	}
	sel := view.Selection{Kind: view.SelectClient, Node: p.ID, Topic: -1}
	if !more {
		return sel, true
	}
	if len(rest) < 2 || !isDigits(rest[1:]) {
		return sel, false
	}
	if _, err := fmt.Sscan(rest[1:], &sel.ID); err != nil {
		return sel, false
	}
	switch rest[0] {
	case 'b':
		sel.Kind = view.SelectLink
		return sel, cluster.HasBroker(w, api.NodeID(sel.ID))
	case 'B':
		sel.Kind = view.SelectBatch
		return sel, true
	}
	return sel, false
}

// mirrorThing finds a copy by the name of its link: that of the first topic that is copied over it.
func mirrorThing(name string, w *world.World) (view.Selection, bool) {
	for i := range cluster.Clusters(w) {
		for t := range int32(cluster.Topics(w)) {
			if m := cluster.MirrorIn(w, i, t, 0); m != nil && m.Name == name {
				p := cluster.PartitionIn(w, i, t, 0)
				node := cmp.Or(p.Leader, p.Replicas[0])
				return view.Selection{Kind: view.SelectMirror, Node: node, Topic: t}, true
			}
		}
	}
	return view.Selection{}, false
}

// findPart finds a partition by the name of its directory.
func findPart(w *world.World, name string, sel *view.Selection) bool {
	if t, ok := cluster.TopicNamed(w, name); ok {
		sel.Topic, sel.Part = t, 0
		return true
	}
	i := strings.LastIndexByte(name, '-')
	if i <= 0 || !isDigits(name[i+1:]) {
		return false
	}
	number, _ := strconv.Atoi(name[i+1:])
	for in := range cluster.Clusters(w) { // a mirror topic outlives its deleted source
		for id := range int32(cluster.Topics(w)) {
			t := cluster.TopicIn(w, in, id)
			for n := int32(0); t != nil && t.Name == name[:i] && int(n) < len(t.Parts); n++ {
				if w.PartNumber(id, n) == number {
					sel.Topic, sel.Part = id, n
					return true
				}
			}
		}
	}
	return false
}

// brokerCalled is the broker of a name: b1, or 2b1 in the second cluster; 0 if it is no such name.
func brokerCalled(p string) api.NodeID {
	in, id, ok := strings.Cut(p, "b")
	n, err := strconv.ParseInt(id, 10, 32)
	isCluster := in == "" || len(in) == 1 && in >= "2" && in <= "9"
	if !ok || err != nil || !isDigits(id) || !isCluster {
		return 0
	}
	at := 0
	if in != "" {
		at = int(in[0] - '1')
	}
	return api.Broker(at, int32(n))
}

func isDigits(p string) bool { return p != "" && strings.Trim(p, "0123456789") == "" }
