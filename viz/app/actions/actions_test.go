package actions

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

var rewrite = flag.Bool("rewrite", false, "write testdata/menus.txt instead of comparing with it")

// moments follow each other in one history: commands, and the objects whose menus are listed then.
var moments = []struct{ commands, objects string }{
	{"cluster brokers=3 mirror.version=1; topic orders replicas=3 cleanup.policy=compact,delete; " +
		"producer app; produce app orders records=(alice=1, bob=2); " +
		"consumer bill orders group=billing; consume audit orders; wait 10s",
		"* cluster:1 b1 b2 topic:orders partition:orders-0 record segment app bill audit " +
			"group:billing link:app/b1 link:b1/b2"},
	{"send app orders; wait 5ms", "message"},
	{"wait 1s; isr b2 out orders; wait 1s", "b2 partition:orders-0"},
	{"suspend b2; kill b3; cut app b1; crash app; close bill",
		"b2 b3 app bill group:billing link:app/b1"},
	{"kill b1; wait 30s", "b2 partition:orders-0 cluster:1"},
	{"resume b2; start b1; start b3; wait 30s; producer bank transactional.id=bank", "bank"},
	{"txn bank init; txn bank begin; produce bank orders key=alice", "bank record"},
	{"crash bank", "record"},
	{"add-mirror; wait 20s", "cluster:2 mirror link:1/2"},
	{"mirror a-to-b stop topics=(orders); wait 20s; network cut 1 2", "mirror"},
	{"add-broker rack=a; add-broker rack=a; split brokers=(b4); slow b4 by=2s; quorum down",
		"b1 b4 zone:a split:1 quorum:1"},
}

// unnamed are the objects that only a screen can select.
var unnamed = map[string]view.Selection{
	"*":       {},
	"record":  {Kind: view.SelectRecord, Node: 1, ID: 1},
	"segment": {Kind: view.SelectSegment, Node: 1},
	"mirror":  {Kind: view.SelectMirror, Node: api.Broker(1, 1)},
}

// TestMenus compares entries, commands and reasons. Texts appear as keys, so wording is free.
func TestMenus(t *testing.T) {
	p, printer := trace.NewPlayer(trace.Empty(trace.Journal{}), 0), menuPrinter{}
	var out strings.Builder
	for _, moment := range moments {
		for command := range strings.SplitSeq(moment.commands, "; ") {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
			fmt.Fprintln(&out, ">", command)
		}
		c := Context{World: p.World(), Cluster: cluster.All, Live: true,
			Say: func(key string, _ ...any) string { return key }}
		for name := range strings.FieldsSeq(moment.objects) {
			if name == "message" {
				name = network.MessageName(cluster.Messages(c.World)[0].ID)
			}
			sel, ok := unnamed[name]
			if !ok {
				sel, ok = Resolve(c.World, name)
			}
			require.True(t, ok, name)
			fmt.Fprintf(&out, "\n%s\n%s", name, printer.text(c.For(sel), "  "))
		}
		out.WriteString("\n")
	}
	const file = "testdata/menus.txt"
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(out.String()), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, strings.ReplaceAll(string(want), "\r", ""), out.String())
}

// menuPrinter holds the submenus printed so far, so that each appears in full only once.
type menuPrinter map[string]bool

func (seen menuPrinter) text(entries []Action, indent string) (out string) {
	for _, a := range entries {
		out += indent + a.ID
		switch key := fmt.Sprint(a); {
		case a.Object != "":
			out += " -> " + a.Object
		case a.Command != "":
			out += ": " + a.Command
		case a.Children != nil && seen[key]:
			out += " (as before)"
			a.Children = nil
		default:
			seen[key] = true
		}
		if a.Current {
			out += " (current)"
		}
		if a.Disabled != "" {
			out += " (" + a.Disabled + ")"
		}
		out += "\n" + seen.text(a.Children, indent+"  ")
	}
	return out
}
