package world

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/key"
	"highwater/core/keytest"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/sim/network"
)

// TestEveryFieldShowsInTheKey holds the key to the struct. The nodes have tests of their own.
func TestEveryFieldShowsInTheKey(t *testing.T) {
	w := &World{}
	cfg := metadata.DefaultConfig()
	ctl := controller.New(api.Controller(0), &cfg)
	keytest.Check(t, keytest.Subject{
		State: w,
		Mix: func(k *key.Key) {
			for i := range w.Clusters {
				w.Clusters[i].Config, w.Clusters[i].Controller = &cfg, &ctl
			}
			w.mix(k)
		},
		Interface: func() any { return &api.EndTxnRequest{} },
		Micros: slices.Concat(timesIn("Members", reflect.TypeFor[Member]()),
			timesIn("Groups", reflect.TypeFor[Group]()),
			[]string{"Clusters.Maintenance.CheckAt", "Clusters.Maintenance.Deadline", "Alarms.At",
				"Traffic.NextAt", "Traffic.PeakUntil", "Link.BusyUntil",
				"Producers.Sends.List.TakenAt", "Producers.Sends.List.AckedAt",
				"Producers.Sends.List.RetryAt"}),
		Millis: []string{"Producers.Sends.List.Timestamp"},
		Except: map[string]string{
			"Now":                 "is the moment that times count from",
			"Net":                 "is held to its struct in network",
			"Producers.Client":    "is held to its struct in producer",
			"Makers":              "are held to their struct below",
			"Clusters.Config":     "is held to its struct in metadata",
			"Clusters.Controller": "is held to its struct in controller",
			"Clusters.Brokers":    "are held to their struct in broker",
			"Alarms.Seq":          "only the order matters: see below",
			"observed":            "is history that no node reads",
			"notables":            "is history that no node reads",
			"samples":             "is history that no node reads",
			"shown":               "is names that no node reads",
			"lineage":             "says who holds the memory",
			"owned":               "says who holds the memory",
		},
	})
}

// timesIn lists the paths to the times in a type.
func timesIn(path string, t reflect.Type) (paths []string) {
	switch {
	case t == reflect.TypeFor[api.Time]():
		return []string{path}
	case t.Kind() == reflect.Slice, t.Kind() == reflect.Pointer:
		return timesIn(path, t.Elem())
	case t.Kind() == reflect.Struct:
		for f := range t.Fields() {
			name := path
			if !f.Anonymous {
				name += "." + f.Name
			}
			paths = append(paths, timesIn(name, f.Type)...)
		}
	}
	return paths
}

// TestEveryFieldOfAMirrorMakerShowsInTheKey holds Mix to the struct.
func TestEveryFieldOfAMirrorMakerShowsInTheKey(t *testing.T) {
	m := &MirrorMaker{}
	keytest.Check(t, keytest.Subject{
		State:     m,
		Mix:       m.Mix,
		Interface: func() any { return &mirrormaker.Produced{} },
		IDs:       map[string]string{"Errands.ID": "call"},
		Micros: []string{"Errands.At", "Clients.Sends.List.TakenAt",
			"Clients.Sends.List.AckedAt", "Clients.Sends.List.RetryAt", "Startup.At",
			"Startup.Deadline"},
		Millis: []string{"Clients.Sends.List.Timestamp"},
		Except: map[string]string{
			"Worker":         "is held to its struct in mirrormaker",
			"Clients.Client": "is held to its struct in producer",
			"Errands.First":  "counts among the sends of its client",
		},
	})
}

// keyed is a world with a bit of everything, and its key.
func keyed(change func(w *World)) key.Sum {
	w := New()
	cfg := metadata.DefaultConfig()
	ctl := controller.New(api.Controller(0), &cfg)
	b := broker.New(1, &cfg)
	w.Clusters = []Cluster{{Config: &cfg, Controller: &ctl, Brokers: []*broker.Broker{&b}}}
	w.Producers = []*Producer{{ID: 101}, {ID: 102}}
	w.Net.Latency = api.Millisecond
	w.Alarms = []Alarm{{At: w.Now + 5, Seq: 3, Node: 1}, {At: w.Now + 5, Seq: 7, Node: 101}}
	for _, client := range []api.NodeID{101, 102} {
		w.Net.Connect(w.Now, client, 1, api.ClientChannel)
		w.Net.Send(w.Now, w.Net.Open(client, 1, api.ClientChannel).ID, api.Request{ID: 1})
	}
	change(w)
	var k key.Key
	return w.Key(&k)
}

// TestTheNodesShowInTheKeyOfTheWorld, each with what makes it.
func TestTheNodesShowInTheKeyOfTheWorld(t *testing.T) {
	seen := map[key.Sum]bool{}
	for _, change := range []func(w *World){
		func(*World) {},
		func(w *World) { w.Clusters[0].Controller.NextProducerID++ },
		func(w *World) { w.Clusters[0].Brokers[0].Up = true },
		func(w *World) { w.Clusters[0].Brokers[0].Paused = true },
		func(w *World) {
			c := *w.Clusters[0].Config
			c.ReplicaLagMS++
			w.Clusters[0].Config = &c
		},
		func(w *World) { w.Producers[0].Client.BufferUsed++ },
		func(w *World) { w.Net.Sever(network.NewCut(1, 101)) },
		func(w *World) { w.Net.Drop(w.Now, 1) },
		func(w *World) { w.Net.Hold(2, false, w.Now, w.Now+9999) },
		func(w *World) { w.Now++ },
	} {
		sum := keyed(change)
		require.False(t, seen[sum])
		seen[sum] = true
	}
}

// TestWhatIsDueTogetherIsKeptInOrder: the numbers that break ties show by the order that they make,
// among alarms, messages and connections alike, and by nothing else.
func TestWhatIsDueTogetherIsKeptInOrder(t *testing.T) {
	before := keyed(func(*World) {})
	require.Equal(t, before, keyed(func(w *World) {
		for i := range w.Alarms {
			w.Alarms[i].Seq *= 10
		}
		for _, m := range w.Net.Messages {
			m.Seq += 1000
		}
		for _, c := range w.Net.Conns {
			c.Seq += 1000
		}
		w.Net.NextSeq, w.Net.NextConn = 5000, w.Net.NextConn+3
		w.Net.NextMessage, w.Net.NextInternal = 400, w.Net.NextInternal+7
	}), "greater numbers in the same order")
	require.NotEqual(t, before, keyed(func(w *World) {
		w.Alarms[0].Seq, w.Alarms[1].Seq = 7, 3
	}))
	require.NotEqual(t, before, keyed(func(w *World) {
		m := w.Net.Messages
		m[0].Seq, m[1].Seq = m[1].Seq, m[0].Seq
	}))
	require.NotEqual(t, before, keyed(func(w *World) {
		c := w.Net.Conns // the first and the third are being made
		c[0].Seq, c[2].Seq = c[2].Seq, c[0].Seq
	}))
}
