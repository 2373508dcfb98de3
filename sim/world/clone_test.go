package world

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/tier"
	"highwater/core/txn"
	"highwater/sim/network"
)

// shared are types whose values never change once they are made, so clones may share them. A log
// and a coordinator have their own rules and their own tests.
var shared = []reflect.Type{
	reflect.TypeFor[record.Batch](),
	reflect.TypeFor[producer.Sent](),
	reflect.TypeFor[producer.Call](),
	reflect.TypeFor[log.Log](),
	reflect.TypeFor[api.Request](),
	reflect.TypeFor[api.Response](),
	reflect.TypeFor[api.FetchRequest](),
	reflect.TypeFor[api.WriteTxnMarkersRequest](),
	reflect.TypeFor[txn.Coordinator](),
	reflect.TypeFor[group.Group](),
	reflect.TypeFor[metadata.Config](),
	reflect.TypeFor[metadata.Image](),
	reflect.TypeFor[tier.Store](),
}

// replaced are fields that hold a slice which is never changed in place: a change puts another one
// there.
var replaced = []string{"Replica.ISR", "Proposal.ISR", "Conn.Queue", "Fetcher.Lost", "Net.Cuts",
	"Reading.Rows", "Verifying.Parts", "GroupShard.Groups"}

// TestCloneIsDeep fills every field of a node, clones it, changes every leaf of the clone and looks
// whether the original has noticed. A field that Clone forgets is found here.
func TestCloneIsDeep(t *testing.T) {
	for _, c := range []struct {
		name  string
		node  any
		clone func(any) any
	}{
		{"broker", &broker.Broker{}, func(x any) any {
			c := x.(*broker.Broker).Clone()
			for i := range c.Replicas {
				c.Own(i)
			}
			return c
		}},
		{"controller", &controller.Controller{}, func(x any) any {
			return x.(*controller.Controller).Clone()
		}},
		{"net", &network.Net{}, func(x any) any {
			c := x.(*network.Net).Clone()
			c.Own()
			return &c
		}},
		{"producer", &Producer{}, func(x any) any {
			w := World{Producers: []*Producer{x.(*Producer)}}
			return w.EditProducer(0)
		}},
		{"mirrormaker", &MirrorMaker{}, func(x any) any {
			w := World{Makers: []*MirrorMaker{x.(*MirrorMaker)}}
			return w.EditMaker(0)
		}},
		{"world", &World{}, func(x any) any {
			c := x.(*World).Clone()
			c.Net.Own()
			return c
		}},
	} {
		t.Run(c.name, func(t *testing.T) { deep(t, c.node, c.clone) })
	}
}

func deep(t *testing.T, node any, clone func(any) any) {
	print := func(x any) string {
		return fmt.Sprintf("%#v", plain(reflect.ValueOf(x).Elem(), 0))
	}
	n := 0
	fillAll(reflect.ValueOf(node).Elem(), &n, 0)
	before := print(node)
	c := clone(node)
	require.Equal(t, before, print(c), "a clone is equal")
	changeAll(reflect.ValueOf(c).Elem(), 0)
	require.NotEqual(t, before, print(c))
	require.Equal(t, before, print(node), "a change of the clone shows in the original")
}

// TestANodeIsChangedByItsOwnerOnly: after a clone, whoever changes a node gets one of its own.
func TestANodeIsChangedByItsOwnerOnly(t *testing.T) {
	b := broker.New(1, &metadata.Config{})
	ctl := controller.New(api.Controller(0), &metadata.Config{})
	w := World{Clusters: []Cluster{{Controller: &ctl, Brokers: []*broker.Broker{&b}}},
		Producers: []*Producer{{ID: 101}}}
	x, y := w.Clone(), w.Clone()
	for _, u := range []*World{x, y, &w} {
		require.NotSame(t, &b, u.EditBroker(1))
		require.Same(t, u.EditBroker(1), u.EditBroker(1))
		require.Same(t, u.EditBroker(1), u.Broker(1))
		require.NotSame(t, &ctl, u.EditController(0))
		require.Same(t, u.EditController(0), u.Clusters[0].Controller)
		require.Same(t, u.EditProducer(0), u.Producers[0])
	}
	require.NotSame(t, x.Broker(1), y.Broker(1))
	mine := x.EditBroker(1)
	z := x.Clone()
	require.NotSame(t, mine, x.EditBroker(1), "a clone may look at what x had")
	require.Same(t, mine, z.Broker(1))
}

// isNode tells what a world shares with its clones until it is changed.
func isNode(t reflect.Type) bool {
	return t == reflect.TypeFor[broker.Broker]() || t == reflect.TypeFor[controller.Controller]() ||
		t == reflect.TypeFor[Producer]() || t == reflect.TypeFor[MirrorMaker]()
}

func isShared(t reflect.Type) bool {
	for _, s := range shared {
		if t == s {
			return true
		}
	}
	return false
}

// fillAll gives every leaf a value of its own and every slice two elements.
func fillAll(v reflect.Value, n *int, depth int) {
	if depth > 12 || !v.CanSet() {
		return
	}
	*n++
	switch v.Kind() {
	case reflect.Struct:
		if isShared(v.Type()) {
			return
		}
		for i := range v.NumField() {
			if v.Type().Field(i).Type.Kind() != reflect.Interface {
				fillAll(v.Field(i), n, depth+1)
			}
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 4))
		for i := range v.Len() {
			fillAll(v.Index(i), n, depth+1)
		}
	case reflect.Array:
		for i := range v.Len() {
			fillAll(v.Index(i), n, depth+1)
		}
	case reflect.Pointer:
		if v.Type().Elem() == reflect.TypeFor[log.Log]() {
			v.Set(reflect.ValueOf(log.New("t-0", log.DefaultConfig(), 1)))
			return
		}
		v.Set(reflect.New(v.Type().Elem()))
		fillAll(v.Elem(), n, depth+1)
	default:
		leaf(v, *n)
	}
}

func leaf(v reflect.Value, n int) {
	switch v.Kind() {
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(int64(n % 100))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(uint64(n % 100))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.String:
		v.SetString(fmt.Sprint("s", n))
	default:
		panic("a world holds no " + v.Kind().String())
	}
}

// changeAll changes every leaf in place, without making a new slice.
func changeAll(v reflect.Value, depth int) {
	if depth > 12 || !v.CanSet() {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		if isShared(v.Type()) {
			return
		}
		for i := range v.NumField() {
			f := v.Type().Field(i)
			if !slices.Contains(replaced, v.Type().Name()+"."+f.Name) &&
				f.Type.Kind() != reflect.Interface {
				changeAll(v.Field(i), depth+1)
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			changeAll(v.Index(i), depth+1)
		}
	case reflect.Pointer:
		if !isShared(v.Type().Elem()) && !isNode(v.Type().Elem()) && !v.IsNil() {
			changeAll(v.Elem(), depth+1)
		}
	case reflect.Bool:
		v.SetBool(false)
	default:
		leaf(v, 77)
	}
}

// plain copies a value into nested lists, so that it can be printed without pointers.
func plain(v reflect.Value, depth int) any {
	switch v.Kind() {
	case reflect.Struct:
		if isShared(v.Type()) {
			return "shared"
		}
		var out []any
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Type.Kind() != reflect.Interface {
				out = append(out, f.Name, plain(v.Field(i), depth+1))
			}
		}
		return out
	case reflect.Slice, reflect.Array:
		var out []any
		for i := range v.Len() {
			out = append(out, plain(v.Index(i), depth+1))
		}
		return out
	case reflect.Pointer:
		if v.IsNil() || isShared(v.Type().Elem()) {
			return "shared"
		}
		return plain(v.Elem(), depth+1)
	case reflect.Bool:
		return v.Bool()
	case reflect.String:
		return v.String()
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return v.Uint()
	default:
		return v.Int()
	}
}
