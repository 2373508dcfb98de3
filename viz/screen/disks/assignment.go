package disks

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// assignmentRow is the height of the list of replicas under a disk.
const assignmentRow = flagRow + 8

// formerReplicas are those at the scene's first stop, or nil if the scene does not change them.
func (u usage) formerReplicas(in *view.Input) []api.NodeID {
	type key struct{ cluster int }
	return view.Once(in, key{cluster: u.Cluster}, func() (first []api.NodeID) {
		for _, stop := range in.Stops() {
			for _, then := range usages(stop) {
				switch {
				case then.Cluster != u.Cluster:
				case first == nil:
					first = then.Replicas
				case !slices.Equal(first, then.Replicas):
					return first
				}
			}
		}
		return nil
	})
}

// drawAssignment lists the replicas by broker. A new one stands out, and a former one is struck.
func (u usage) drawAssignment(k ui.Kit, in *view.Input, row draw.Box, former []api.NodeID) {
	title := logview.Whole(k, row, k.T.Words(theme.Body).In(k.T.Mute), in.Say("replicas.assigned"))
	_, row = row.CutLeft(title, narrowEdge)
	all := slices.Concat(former, u.Replicas)
	slices.Sort(all)
	for _, id := range slices.Compact(all) {
		n := int(id.Local())
		chip := logview.Marker{ID: "replica " + id.String(), Label: fmt.Sprint(n), Tint: k.T.Live,
			Hollow: slices.Contains(former, id), Gone: !slices.Contains(u.Replicas, id)}
		named, offline := chip, chip
		named.Label = in.Say("stage.broker", "n", cluster.Number(id))
		offline.Label, offline.Tint = in.Say("replicas.assigned-offline", "n", n), k.T.Wait
		var width float32
		if !cluster.Up(in.After, id) { // its neighbours hold still when it is struck
			chip, width = offline, max(named.Width(k.T), offline.Width(k.T))
		}
		if chip.Gone || !chip.Hollow {
			chip = named
		}
		width = max(width, chip.Width(k.T))
		if width > row.W {
			return
		}
		var place draw.Box
		place, row = row.CutLeft(width, diskPadding)
		chip.Badge(k, place.Mid())
	}
}
