package actionstest

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// Random picks an enabled command from the menus of all objects. Each kind of entry is
// equally likely; the values of one config, for example, are one kind.
func Random(w *world.World, random *rand.Rand) string {
	c := actions.Context{World: w, Cluster: cluster.All, Live: true,
		Say: func(key string, _ ...any) string { return key }}
	byKind, visited := map[string][]string{}, map[string]bool{}
	var collect func([]actions.Action)
	collect = func(entries []actions.Action) {
		for _, a := range entries {
			if sel, ok := actions.Resolve(w, a.Object); ok && !visited[a.Object] {
				visited[a.Object] = true
				collect(c.For(sel))
			}
			if inner := Expand(w, a); inner != nil {
				collect(inner)
			} else if a.Command != "" && a.Disabled == "" && !a.Current {
				kind := strings.Fields(a.Command)[0]
				if strings.Contains(a.Label, "menu.") && !strings.Contains(a.Command, ".") {
					kind += a.Label
				}
				byKind[kind] = append(byKind[kind], a.Command)
			}
		}
	}
	collect(c.For(view.Selection{}))
	collect(c.For(view.Selection{Kind: view.SelectRecord, Node: 1, ID: 1}))
	if len(w.Clusters) > 1 && cluster.MirrorIn(w, 1, 0, 0) != nil {
		collect(c.For(view.Selection{Kind: view.SelectMirror, Node: api.Broker(1, 1)}))
	}
	for kinds := slices.Sorted(maps.Keys(byKind)); ; {
		commands := byKind[kinds[random.IntN(len(kinds))]]
		command := commands[random.IntN(len(commands))]
		if actions.Check(w, command, func(*world.World) error { return nil }) == nil {
			return command
		}
	}
}
