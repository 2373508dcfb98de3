package desktop

import (
	"maps"
	"slices"
)

// merge adds what another window has done since base to the reader's texts and progress. The look
// and the place stay this window's own.
func (s *settings) merge(base, theirs *settings, openDraft string) {
	s.Drafts = mergeLists(base.Drafts, s.Drafts, theirs.Drafts)
	if openDraft != "" {
		isOpen := func(draft string) bool { return draft == openDraft }
		s.Drafts = append(slices.DeleteFunc(s.Drafts, isOpen), openDraft)
	}
	s.Drafts = keepLast(s.Drafts, maxDrafts)
	s.History = mergeLists(base.History, s.History, theirs.History)
	s.Scenes = mergeLists(base.Scenes, s.Scenes, theirs.Scenes)
	s.Levels = mergeMaps(base.Levels, s.Levels, theirs.Levels)
	s.Games = mergeMaps(base.Games, s.Games, theirs.Games)
}

// mergeLists keeps what either side has added to base, and drops what either has removed.
func mergeLists(base, ours, theirs []string) (merged []string) {
	for _, item := range theirs {
		if slices.Contains(ours, item) || !slices.Contains(base, item) {
			merged = append(merged, item)
		}
	}
	for _, item := range ours {
		if !slices.Contains(base, item) && !slices.Contains(theirs, item) {
			merged = append(merged, item)
		}
	}
	return merged
}

// mergeMaps applies our changes of base to theirs.
func mergeMaps(base, ours, theirs map[string]string) map[string]string {
	merged := map[string]string{}
	maps.Copy(merged, theirs)
	for key := range base {
		if _, isKept := ours[key]; !isKept {
			delete(merged, key)
		}
	}
	for key, value := range ours {
		if value != base[key] {
			merged[key] = value
		}
	}
	return merged
}
