package screens

import (
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/parts/node"
	"highwater/viz/stage/layers"
	"highwater/viz/view"
)

// Cluster shows all brokers, partitions and clients (viz/stage). What is drawn
// depends on the zoom level, so the session chooses the picture for each frame.
type Cluster struct{ mirrorScreen }

// Lanes are left out.
func (Cluster) Lanes(Moment, *player.Run) []view.TrackLane { return nil }

// Tables depend on the zoom level.
func (Cluster) Tables(d Moment) []Table {
	w := d.World
	if d.Bytes != nil {
		t := d.clusterTable("level-bytes", "title", "level-bytes", "value")
		for _, f := range d.Bytes.Fields() {
			t.Rows = append(t.Rows, Row{Cells: []string{f.Name, f.Hex, f.Value}})
		}
		return []Table{t}
	}
	if d.IsZoomedIn || !cluster.Made(w) {
		return d.replicaTables(w)
	}
	summary := layers.Summarize(w)
	if d.IsQuestionOpen {
		summary = summary.WithoutDamage()
	}
	gauges := d.clusterTable("counters", "title", "value")
	for _, g := range summary.Gauges(d.say) {
		gauges.Rows = append(gauges.Rows, Row{Cells: []string{g.Name, g.Text}})
	}
	tables := []Table{d.nodeTable(w)}
	if len(summary.Partitions) > 0 {
		tables = append(tables, d.partitionTable(summary))
	}
	for i := range summary.Groups {
		tables = append(tables, d.groupTable(w, &summary.Groups[i]))
	}
	return append(tables, gauges)
}

func (d Moment) clusterTable(title string, columns ...string) Table {
	t := Table{Title: d.say("cluster." + title)}
	for _, key := range columns {
		t.Columns = append(t.Columns, d.say("cluster."+key))
	}
	return t
}

func (d Moment) objectRow(object string, cells ...string) Row {
	return Row{Cells: cells, Line: "select " + object, On: d.Selected == object}
}

func (d Moment) nodeTable(w *world.World) Table {
	t := d.clusterTable("nodes", "title", "state")
	add := func(object, name, state string) {
		t.Rows = append(t.Rows, d.objectRow(object, name, d.say(state)))
	}
	for b := range w.AllBrokers() {
		if b.Removed {
			continue
		}
		state := node.Condition(w, b.ID).Key()
		add(b.ID.String(), d.say("stage.broker", "n", cluster.Number(b.ID)), state)
	}
	for _, p := range w.Producers {
		state := "cluster.online"
		if p.Client.Closed {
			state = "clients.stopped"
		}
		add(p.Client.Name, d.say("clients.producer", "name", p.Client.Name), state)
	}
	for i := range w.Members {
		state, _ := layers.MemberState(w, &w.Members[i])
		add(w.Members[i].Name, d.say("clients.consumer", "name", w.Members[i].Name), state)
	}
	for _, cut := range cluster.CutList(w) {
		from, to := w.Name(cut.A), w.Name(cut.B)
		add("link:"+from+"/"+to, d.say("cluster.link", "from", from, "to", to), "cluster.cut")
	}
	return t
}

func (d Moment) partitionTable(summary *layers.Summary) Table {
	w, t := summary.World, d.clusterTable("partitions", "title", "leader")
	t.Columns = append(t.Columns, "ISR", "HW", "LEO")
	for i := range w.Clusters {
		for _, tp := range summary.Partitions {
			p := w.Clusters[i].Partition(tp.Topic, tp.Partition)
			if p == nil {
				continue
			}
			leader, hw, end := d.say("cluster.no-leader"), int64(-1), int64(-1)
			if l := cluster.Log(w, p.Leader, tp.Topic, tp.Partition); l != nil {
				leader, hw, end = cluster.Number(p.Leader), l.HW, l.EndOffset
			}
			name := w.PartName(tp.Topic, tp.Partition)
			t.Rows = append(t.Rows, d.objectRow("partition:"+name+cluster.InCluster(i), name,
				d.say("stage.broker-numbers", "list", leader),
				d.say("stage.broker-numbers", "list", brokerNumbers(p.ISR)),
				cluster.Offset(hw), cluster.Offset(end)))
		}
	}
	return t
}

func brokerNumbers(ids []api.NodeID) string {
	var names []string
	for _, id := range ids {
		names = append(names, cluster.Number(id))
	}
	return strings.Join(names, ", ")
}

func (d Moment) groupTable(w *world.World, g *world.GroupDescription) Table {
	t := d.clusterTable("partitions", "partition", "consumer", "position", "commit", "lag")
	t.Title = d.say("cluster.group", "name", g.Name) + " · " + g.State
	for _, p := range g.Partitions {
		owner := d.say("cluster.unassigned")
		if p.Owner != 0 {
			owner = w.Name(p.Owner)
		}
		t.Rows = append(t.Rows, Row{Cells: []string{w.PartName(p.TP.Topic, p.TP.Partition),
			owner, cluster.Offset(p.Position), cluster.Offset(p.Committed),
			cluster.Offset(p.Lag)}})
	}
	return t
}
