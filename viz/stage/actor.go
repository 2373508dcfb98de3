package stage

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Actor is the box of a broker, a site or a client, with its name and all that it holds. For
// example, broker 1's has a stronger edge while it leads, and turns dark when it is killed.
//
// Every screen builds its boxes from this, so a state looks the same on all of them.
type Actor struct {
	// ID and Say are those of its group. The ID is its name in commands, such as b1 or shop.
	ID, Say string
	// Target is what a click on it selects. It is zero while the actor does not exist.
	Target nodeview.Target
	// Roof is the part of a site that stands above its box.
	Roof draw.Box
	// Owners are the names whose outcome it holds, and whose verdict colours its edge.
	Owners []string
	// Leads and Blocked give it a stronger edge, unless a verdict does. Selected gives it a ring.
	Leads, Blocked, Selected bool
	// Follows is set for a broker that copies from a leader.
	Follows bool
	// Names are those that prose has for it, besides its own and that of its role.
	Names string
	// Nodes are those that it stands for, as in its group.
	Nodes string

	// Outcome is the one that it holds at present. It has no owner if there is none.
	Outcome subject.Outcome
	// A server has a tinted ground, which is dark while it is down. A stopped client is dashed.
	IsServer, IsDown bool
}

// Exists reports whether the actor has been created.
func (a Actor) Exists() bool { return a.Target.Object != "" }

// Draw draws the box, and then its content. Words that stand on the box itself are written with the
// kit that inside gets, which has light inks on a dark server. Logs and records keep the outer kit.
//
// handle is the click target. It is empty if the content marks that, around the actor's name.
func (a Actor) Draw(k ui.Kit, b, handle draw.Box, inside func(ui.Kit)) {
	const radius, stroke, strongStroke = 12, 1.3, 2.2
	t, role, words := k.T, draw.RoleClient, a.kit(k)
	style := draw.Fill(t.Card).Edged(t.Ink, stroke)
	if a.IsServer {
		role, style = draw.RoleBroker, draw.Fill(t.Panel).Edged(t.Wood, stroke)
	}
	switch {
	case a.IsDown && a.IsServer:
		style.Fill = t.Off().Fill
	case a.IsDown:
		style = draw.Fill(t.Paper).Edged(t.Mute, stroke).Dashed(6, 4)
	case a.Outcome.Text != "" && a.Outcome.Tone != subject.Plain:
		style = style.Edged(verdict.Ink(t, a.Outcome.Tone), strongStroke)
	case a.Blocked:
		style = style.Edged(t.Gone.Edge, strongStroke)
	case a.Leads:
		style = style.Edged(t.Ink, strongStroke)
	}
	k.Group(draw.Group{ID: a.ID, Role: role, Say: a.Say, Names: a.names(), Nodes: a.Nodes,
		Box: b.Join(a.Roof)}, func() {
		k.At(draw.Back, func() { k.Rect(b, style.Round(min(radius, b.H/4))) })
		a.Target.Mark(k, handle)
		inside(words)
		nodeview.Ring(k, b.Inset(-1), a.Selected)
	})
}

// names are those by which prose points at it.
func (a Actor) names() string {
	names := slices.Concat(a.Owners, strings.Fields(a.Names))
	if own := a.ID[strings.LastIndexByte(a.ID, '/')+1:]; !strings.Contains(own, " ") {
		names = append(names, own) // a client's ID may begin with its site
	}
	if a.Leads {
		names = append(names, subject.NameLeader)
	} else if a.Follows {
		names = append(names, subject.NameFollower)
	}
	if strings.HasPrefix(a.ID, subject.NameRemote+":") {
		names = append(names, subject.NameRemote)
	}
	return strings.Join(names, " ")
}

// kit writes on the actor's own ground.
func (a Actor) kit(k ui.Kit) ui.Kit {
	if a.IsDown && a.IsServer {
		k.T = onDark(k.T)
	}
	return k
}

// allNodes names every broker of a host, even one of which its card is not true at present.
func (h *Host) allNodes() string { return strings.Join(h.Owners, " ") }

// onDark is a theme for words on the ground of what is offline.
func onDark(t *theme.Theme) *theme.Theme {
	dark, off := *t, t.Off()
	dark.Ink, dark.Mute, dark.Wood = off.Edge, off.Edge, off.Edge
	dark.Paper, dark.Card, dark.Pale = off.Fill, off.Fill, off.Fill
	for _, pair := range []*theme.Pair{&dark.Live, &dark.Gone, &dark.Wait, &dark.Flight,
		&dark.State} {
		if !t.Dark {
			pair.Edge = pair.Fill.Mix(pair.Edge, 0.08)
		}
		pair.Fill = off.Fill
	}
	return &dark
}
