package app

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/app/actions"
	"highwater/viz/app/player"
)

// damageView is the view command's name for the picture of one damaged partition.
const damageView = "damage"

// damagedPartitions are those that the sandbox can show in place of its grid, the worst first.
func (s *snapshot) damagedPartitions() []api.TP {
	if !s.run().Live() || s.hasSites() || s.compared() == player.Variants {
		return nil
	}
	own, beat := s.comparison.Own(&s.playhead) // both runs of a replay show the same one
	return own.State(own.Complete(beat)).Summary().DamagedPartitions()
}

// shownDamage is the partition that stands in place of the grid, or nil.
func (s *snapshot) shownDamage() *api.TP {
	list := s.damagedPartitions()
	if len(list) == 0 || s.closeUp.grid {
		return nil
	}
	chosen := api.TP{Topic: s.closeUp.place.Topic, Partition: s.closeUp.place.Part}
	if s.closeUp.object != "" && slices.Contains(list, chosen) {
		return &chosen
	}
	return &list[0]
}

// viewDamage shows a damaged partition or, if none is named, always the worst one.
func (s *Session) viewDamage(object string) error {
	list, next := s.damagedPartitions(), closeUp{object: object}
	found := len(list) > 0
	if object != "" {
		w := s.playhead.World()
		next.place, found = actions.ParseObject(object, w)
		found = found && inPartition(w, &next.place) &&
			slices.Contains(list, api.TP{Topic: next.place.Topic, Partition: next.place.Part})
	}
	if !found {
		return s.refuse("error.no-damage")
	}
	s.closeUp = next
	return nil
}

// hasOtherView reports whether the sandbox has a picture that takes the place of its grid.
func (s *snapshot) hasOtherView() bool { return s.hasSites() || len(s.damagedPartitions()) > 0 }

// viewControls switch between the grid and that picture, and show or hide the grid's numbers.
func (s *snapshot) viewControls() (list []Control) {
	switch {
	case s.hasSites():
		list = append(list, s.otherViewControl())
	case !s.hasOtherView() || len(s.run().State(s.playhead.Told()).Summary().Partitions) == 1:
	case s.closeUp.grid:
		list = append(list, Control{ID: "view-damage", Label: s.say("cluster.view-damage"),
			Line: "view " + damageView})
	default:
		list = append(list, Control{ID: "view-grid", Label: s.say("sites.view-grid"),
			Line: "view cluster"})
	}
	if s.showsSites() {
		return list
	}
	return append(list, Control{ID: "picture", Label: s.say("ui.full-picture"), Line: "picture",
		On: s.figure.Full})
}

// linkedView is the value of view in a link. It is empty for the picture that opens by itself.
func (s *snapshot) linkedView() string {
	switch shown := s.shownDamage(); {
	case s.zoomLevel() != levelCluster:
		return levelNames[s.zoomLevel()] + " " + s.closeUp.object
	case s.closeUp.grid && s.hasOtherView():
		return levelNames[levelCluster]
	case shown != nil && *shown != s.damagedPartitions()[0]:
		return damageView + " " + s.closeUp.object
	}
	return ""
}
