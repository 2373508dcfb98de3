package wiretap

import (
	"slices"
	"strconv"
	"strings"
)

// names join what the recording calls a thing, conn3 or pid=1006, and its number here.
type names []name

type name struct {
	recorded string
	here     int64
}

// meet says that two stand for each other, unless one of them is known already.
func (n *names) meet(recorded string, here int64) {
	kind := strings.TrimRight(recorded, "0123456789")
	for _, x := range *n {
		if x.recorded == recorded || x.here == here && strings.HasPrefix(x.recorded, kind) {
			return
		}
	}
	*n = append(*n, name{recorded, here})
}

// of is what the recording calls a thing.
func (n *names) of(kind string, here int64) string {
	for _, x := range *n {
		if x.here == here && strings.HasPrefix(x.recorded, kind) {
			return x.recorded
		}
	}
	return kind + "?" + strconv.FormatInt(here, 10)
}

// number finds what a name stands for here.
func (n *names) number(recorded string) (int64, bool) {
	for _, x := range *n {
		if x.recorded == recorded {
			return x.here, true
		}
	}
	return 0, false
}

// forget lets names of a kind stand for something else: each process counts its connections anew.
func (n *names) forget(kind string) {
	*n = slices.DeleteFunc(*n, func(x name) bool { return strings.HasPrefix(x.recorded, kind) })
}
