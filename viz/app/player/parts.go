package player

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/subject"
)

// partsAt follows a scene's declarations up to a stop, which may be the one after the last.
func (r *Run) partsAt(stop int, full bool) (p subject.Parts) {
	known := &r.Home().derived
	if known.pictures == nil {
		known.pictures = picturesOf(r.Home().Stops)
	}
	for i := range min(stop+1, len(r.Stops)) {
		if r.Stops[i].Scene.Name != r.SceneAt(stop).Name {
			continue
		}
		id := r.Stops[i].ID
		if home := r.Home().Stops; id == "" && i < len(home) { // see ForkToEnding
			id = home[i].ID
		}
		picture, isKnown := known.pictures[id]
		if !isKnown { // a try has added the stop
			picture = r.Stops[i].Picture
		}
		p.Shown = append(without(p.Shown, picture.Hide), picture.Show...)
		p.Hidden = append(without(p.Hidden, picture.Show), picture.Hide...)
		if i == stop {
			p.Wanted = picture.Show
		}
	}
	declared := r.stopInForce(stop)
	if declared == nil || declared.Picture.Subject == nil {
		return p
	}
	if stop == len(r.Stops) { // the learner's own actions keep the picture
		p.Wanted = declared.Picture.Show
	}
	if full {
		p.Hidden = nil
	}
	p.ByName = !full
	return p
}

func without(list, removed []string) []string {
	return slices.DeleteFunc(list, func(name string) bool { return slices.Contains(removed, name) })
}

// picturesOf returns the pictures of a lesson's stops, by stop name. Lesson files from before show=
// existed declare nothing, and get the parts that their English captions mention.
func picturesOf(stops []lesson.Stop) map[string]lesson.Picture {
	declared := slices.ContainsFunc(stops, func(st lesson.Stop) bool { return st.Declares })
	pictures := map[string]lesson.Picture{}
	var mentioned []string
	for i := range stops {
		picture := stops[i].Picture
		if !declared {
			picture.Show = mentionedParts(stopText(&stops[i]).EN, mentioned)
			mentioned = append(mentioned, picture.Show...)
		}
		pictures[stops[i].ID] = picture
	}
	return pictures
}

// partTerms are the words by which an English caption refers to a part.
var partTerms = map[string][]string{
	"acks":              {"are acknowledged"},
	"ages":              {"`segment.ms`"},
	"coordinator":       {"coordinator"},
	"dirty-ratio":       {"dirty"},
	"epoch-ruler":       {"leader epoch", "Leader epoch"},
	"epochs":            {"leader epoch", "Leader epoch", "leader-epoch", "mirror epoch", "LME"},
	"horizon":           {"horizon"},
	"mirror-batches":    {"decompress"},
	"mirror-components": {"MirrorMetadataManager"},
	"mirror-metadata":   {"ACL"},
	"mirror-states": {"__mirror_state", "LOG_ALIGNMENT", "EPOCH_FENCING", "MIRRORING", "PAUSING",
		"PAUSED", "STOPPING", "STOPPED", "FAILED", "ULE_RECOVERY"},
	"mtro":            {"MCCO", "MTRO"},
	"mxro":            {"MXFO", "MXRO"},
	"offset-syncs":    {"offset sync"},
	"page-cache":      {"page cache"},
	"producer-epochs": {"epoch"},
	"state-graph":     {"state machine"},
	"table":           {"consumer", "Consumer"},
	"tombstones":      {"tombstone"},
}

// mentionedParts returns the parts that a caption refers to, after captions with the earlier ones.
func mentionedParts(caption string, earlier []string) (names []string) {
	isInCaption := func(term string) bool { return strings.Contains(caption, term) }
	for _, name := range lesson.PictureParts() {
		// "epoch" is short for a term that is already in use.
		isShortened := (name == "epochs" || name == "epoch-ruler") && isInCaption("epoch") &&
			slices.Contains(earlier, name)
		if isShortened || slices.ContainsFunc(partTerms[name], isInCaption) {
			names = append(names, name)
		}
	}
	return names
}
