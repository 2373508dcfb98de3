package wire

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// footer is what stands under the leaders at any stop of a scene.
type footer struct {
	followers int  // the most at one stop
	troubled  bool // one of them is not in sync
	consumer  api.NodeID
	members   []world.Member
	inSubject bool // the subject names one of these clients
	order     bool
}

// The height of a row under the leaders, and the gap above it, in points.
const footerRow, footerRowLeast, footerGap = 44, 32, 4

func (f *footer) survey(s *scene) {
	const membersMost = 2
	cue := &s.in.Cue
	f.order = f.order || cue.Parts.ShowsIf("order", s.in.Overview.Deliveries.Told())
	if s.in.Name != "" { // two runs need the room, and are compared by their results
		return
	}
	followers := s.followersIn(s.in.After)
	f.followers = max(f.followers, len(followers))
	f.troubled = f.troubled || slices.ContainsFunc(followers, inTrouble)
	onStage := func(names ...string) bool {
		named := slices.ContainsFunc(names, cue.Subject.HasClient)
		f.inSubject = f.inSubject || named
		return named || cue.Parts.Shows("clients") && cue.Scene.Cast.Clients == nil
	}
	for _, a := range cue.Actions {
		if a.Kind == view.Consumed && cue.Scene.From < a.Step && a.Step <= cue.To &&
			onStage(cue.End.Name(a.Client)) {
			f.consumer = a.Client
		}
	}
	for _, m := range s.in.After.Members {
		known := slices.ContainsFunc(f.members, func(o world.Member) bool { return o.ID == m.ID })
		if !known && cue.Subject.HasClient(m.Name) && onStage(m.Name) {
			f.members = slices.Insert(f.members, 0, m)
		} else if !known && onStage(m.Group) {
			f.members = append(f.members, m)
		}
	}
	f.members = f.members[:min(len(f.members), membersMost)]
}

func (f *footer) rows(s *scene, width float32) fit.Table[*diagram] {
	rows := fit.Table[*diagram]{
		{Name: "followers", Size: when(f.followers > 0, footerRow), Least: footerRowLeast,
			Priority: keepFollowers, Named: f.troubled, Draw: (*diagram).drawFollowers},
	}
	if f.consumer != 0 {
		name := ScopeOf(s.in).End.Name(f.consumer)
		outcome := s.in.OutcomeRoom(width-2*nodeview.Padding, name).Y
		rows = append(rows, part{Name: "clients", Size: logview.RecordHeight + 20 + outcome,
			Least: footerRowLeast + outcome, Priority: keepClients, Named: f.inSubject,
			Draw: (*diagram).drawConsumer})
	}
	for _, m := range f.members {
		rows = append(rows, part{Name: "clients", Size: footerRow, Least: footerRowLeast,
			Priority: keepClients, Named: f.inSubject,
			Draw: func(d *diagram, b draw.Box) { d.drawMember(m, b) }})
	}
	for _, id := range s.parts {
		rows = append(rows, part{Name: "order", Size: when(f.order, lowCell+footerGap),
			Least: textLine + footerGap, Priority: keepOrder,
			Draw: func(d *diagram, b draw.Box) { d.drawOrder(id, b) }})
	}
	return rows
}

// underGap is a row without the gap above it, which is wider in a roomy one.
func underGap(row draw.Box) draw.Box {
	_, b := row.CutTop(footerGap+when(row.H >= footerRow, footerGap), 0)
	return b
}

// nameRow is the middle of a box that has one line.
func nameRow(b draw.Box) draw.Box { return around(b.Mid(), draw.P(b.W, textLine+2)) }

// clientHeading has a client's name and its click target.
func clientHeading(client *actor.Actor) heading {
	h := heading{name: client.ID, shape: nodeview.Client, Target: client.Target}
	h.Tip = h.Say
	return h
}

// drawMember draws a member with its position and its group's commit in the first partition.
func (d *diagram) drawMember(m world.Member, row draw.Box) {
	id, b := d.parts[0], underGap(row)
	var offsets []string
	for _, r := range logrow.Readers(d.in, 0, id.topic, id.part) {
		if r.Committed() && r.Group == m.Group || r.Client == m.ID {
			offsets = append(offsets, d.pointerWords(&r))
		}
	}
	member := actor.Consumer(d.in, d.in.After, m.Name).Awaited()
	member.Say = d.in.Say("clients.member", "name", m.Name, "group", m.Group)
	h := clientHeading(&member)
	h.lines = []nodeview.Text{remark(d.Kit, d.T.Ink, strings.Join(offsets, " · ")),
		remark(d.Kit, d.T.Mute, d.in.Say("requests.group", "name", m.Group))}
	member.Telling(offsets...).Draw(d.Kit, b, draw.Box{},
		func(k ui.Kit) { d.drawHeading(k, h, b, nameRow(b)) })
}

func inTrouble(r node.Replica) bool { return troubleOf(r) != node.InSync }

// followersIn returns the first partition's followers in a world. Without the part "followers", it
// returns those of the cast or else those in trouble, unless a stop has hidden that part.
func (s *scene) followersIn(w *world.World) (list []node.Replica) {
	id, cast := s.parts[0], s.in.Cue.Scene.Cast.Brokers
	p := cluster.PartitionOf(w, id.topic, id.part)
	if p == nil || s.hides("followers") {
		return nil
	}
	for _, broker := range slices.Sorted(slices.Values(p.Replicas)) {
		r := node.ReplicaOf(w, broker, id.topic, id.part)
		shown := s.in.Cue.Parts.Shows("followers") || cast != nil || inTrouble(r)
		if shown && cast.Allows(broker.String()) &&
			broker != cluster.LeaderOf(w, id.topic, id.part) {
			list = append(list, r)
		}
	}
	return list
}

// drawFollowers gives each follower its state. If they do not all fit, the healthy ones go.
func (d *diagram) drawFollowers(row draw.Box) {
	const widthLeast, gap = 150, 6
	w, id := d.world(api.Controller(0)), d.parts[0]
	if cluster.LeaderOf(w, id.topic, id.part) != d.logs[id].Node { // the next leader is drawn
		w = d.in.After
	}
	list, most := d.followersIn(w), max(min(int(row.W/widthLeast), d.followers), 1)
	for i := len(list) - 1; i >= 0 && len(list) > most; i-- {
		if !inTrouble(list[i]) {
			list = slices.Delete(list, i, i+1)
		}
	}
	b := underGap(row)
	b.W = (b.W+gap)/float32(most) - gap
	for _, r := range list[:min(len(list), most)] {
		d.drawFollower(w, r, b)
		b.X += b.W + gap
	}
}

func (d *diagram) drawFollower(w *world.World, r node.Replica, b draw.Box) {
	const withShape = 200
	state, h := troubleOf(r), heading{name: d.brokerName(r.ID)}
	h.Target = r.Label(d.in, h.name, theme.Body).Target
	h.Tip = d.in.Say("net.broker-tip")
	if b.W >= withShape {
		h.shape = r.Condition.Shape()
	}
	follower := actor.Broker(d.in, w, r.ID)
	follower.Follows = true
	follower.ID, follower.Say = "follower "+follower.ID, h.name+": "+d.in.Say(state.Key())
	h.state, h.tint = state.Text(d.in, draw.Words{}).Forms, state.Tint(d.in)
	follower.Draw(d.Kit, b, draw.Box{}, func(k ui.Kit) { d.drawHeading(k, h, b, nameRow(b)) })
}

// drawOrder is the part "order": how what consumers can read differs from what was sent.
func (d *diagram) drawOrder(id partID, row draw.Box) {
	if d.in.Cue.Question || !d.in.Cue.Parts.Shows("order") { // it would give the answer away
		return
	}
	name, words := d.in.Say("order.read"), d.T.Words(theme.Body).In(d.T.Mute)
	if len(d.parts) > 1 {
		name = d.partName(id)
	}
	text, tone := d.orderWords(id)
	b := underGap(row).Pad(nodeview.Padding, 0)
	logview.Note(d.Kit, "order "+name, b, func() {
		_, b = b.CutLeft(logview.Whole(d.Kit, b, words, name), nodeview.Padding)
		if tone != view.TonePlain {
			words = words.Bold().In(d.in.Pair(tone).Edge)
		}
		gravest, _, _ := strings.Cut(text, "; ")
		short, _ := logview.Shorten(words, gravest, "", b.W)
		logview.Whole(d.Kit, b, words, text, short)
	})
}
