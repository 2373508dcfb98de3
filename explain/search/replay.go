package search

// visit is a state on a worker's path.
type visit struct {
	node  int32
	state Position
}

// replay rebuilds the state of a node from the nearest ancestor on the worker's path. Consecutive
// nodes are siblings or cousins, so that takes fewer than two commands on average. Storing the
// waiting states instead takes 20 kB each, and about as much time in the garbage collector.
func (s *Search) replay(w *Worker, node int32) Position {
	if w.search != s {
		w.search = s
		w.path = []visit{{node: 0, state: s.root()}}
	}
	for i, v := range w.path {
		if v.node == node {
			clear(w.path[i+1:])
			w.path = w.path[:i+1]
			return v.state
		}
	}
	st := s.replay(w, s.nodes[node].parent).After(int(s.nodes[node].move))
	if st == nil {
		panic("search: a move that was made once failed in replay")
	}
	w.path = append(w.path, visit{node: node, state: st})
	return st
}
