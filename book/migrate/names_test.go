package migrate

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/line"
)

func TestPlaceLeadsToTheNearestName(t *testing.T) {
	for old, want := range map[string]string{
		"machine-tombstone&set.mode=kafka":   "machine-deleted-key&set.mode=kafka",
		"failover&scene=outage&at=dark~3":    "failover&scene=blackout&at=stranded",
		"failover&at=dark&cure=on&lang=ru":   "failover&at=stranded&lang=ru",
		"new-replica&scene=joining&at=added": "new-replica&scene=newcomer&at=added",
		"retention&from=start&to=size":       "retention&from=emptied&to=emptied",
		"codecs&variant=lz4&compare=zstd":    "codecs",
		"drill&set.lag=1&control=lag":        "drill",
		"failover&set.late=6&control=late":   "failover",
		"policies&again=day%3D4d":            "policies&again=day%3D6d",
		"codecs&from=gzip&to=compared":       "codecs&from=gzip&to=small",
		"reorder&rename=%2342%3Dx":           "reorder",
		"policies&set.day=100h":              "policies&set.day=6d",
		"tiers&rename=app%3Dx,bob%3Dy":       "tiers&rename=shop%3Dx%2C%20bob%3Dy",
		"tiers&rename=app%3Dx,shop%3Dy":      "tiers&rename=shop%3Dy",

		"take-a-rule-away&scene=no-exceptions&at=joins": "take-a-rule-away&scene=unreported&" +
			"at=joins",
		"beyond-idempotence&scene=two-sends&set.end=1": "idempotence&scene=second-click",
	} {
		placed, _ := Place(link.MustParse("lesson=" + old))
		assert.Equal(t, "lesson="+want, placed.Fragment(), old)
	}
}

func TestPlaceLeavesTodaysNamesAndTyposAlone(t *testing.T) {
	for _, keys := range []string{"failover&scene=blackout&at=open~2&cure=on", "failover&at=drak",
		"failovr&at=dark", "policies&set.day=1d", "tiers&rename=ap%3Dx%2Cbob%3Dy",
		"reorder&variant=article&rename=%2342%3Dx",
		"failover&set.late=99", "leader-change&at=behind", "take-a-rule-away&at=joins~1"} {
		placed, changes := Place(link.MustParse("lesson=" + keys))
		assert.Equal(t, "lesson="+keys, placed.Fragment())
		assert.Empty(t, changes, keys)
	}
}

func TestPlaceSaysWhatItHasChanged(t *testing.T) {
	_, changes := Place(link.MustParse("lesson=failover&set.late=2&lang=en&at=dark"))
	assert.Equal(t,
		[]Renamed{{Key: "set.late", Was: "2"}, {Key: "at", Was: "dark", Now: "stranded"}}, changes)
}

var parsed = map[string]*lesson.Lesson{}

// todays parses a built-in lesson, and lists its scenes and, in order, its stops as SCENE/STOP.
func todays(t *testing.T, id string) (l *lesson.Lesson, scenes, stops []string) {
	if parsed[id] == nil {
		text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
		require.NoError(t, err)
		parsed[id], err = lesson.Parse(id, text)
		require.NoError(t, err)
	}
	l = parsed[id]
	for _, b := range l.Blocks {
		block, _ := line.Parse(b.Text)
		if b.Verb == "scene" {
			scenes = append(scenes, block.Value("name"))
		} else if len(scenes) > 0 && slices.Contains([]string{"say", "ask", "sandbox"}, b.Verb) {
			aliases, _ := block.Get("was")
			for _, name := range append(aliases.Vals, block.Value("at")) {
				stops = append(stops, scenes[len(scenes)-1]+"/"+name)
			}
		}
	}
	return l, scenes, stops
}

func hasObject(t *testing.T, id, variant, name string) bool {
	l, _, _ := todays(t, id)
	_, err := l.Settings(variant, []lesson.Setting{{Name: "rename", Value: name + "=777"}})
	return err == nil
}

// has reports whether today's lesson has a name of a kind.
func has(t *testing.T, id, kind, name string) bool {
	if kind == "lesson" {
		_, err := fs.Stat(assets.Lessons(), name+".lesson")
		return err == nil
	}
	l, scenes, stops := todays(t, id)
	param, value, hasValue := strings.Cut(name, "=")
	switch kind {
	case "scene", "retells":
		return slices.Contains(scenes, name)
	case "stop":
		return slices.ContainsFunc(stops,
			func(stop string) bool { return strings.HasSuffix("/"+stop, "/"+name) })
	case "variant", "spares":
		_, found := l.Variant(name)
		return found
	case "name":
		return hasObject(t, id, "", name)
	default:
		require.Contains(t, []string{"set", "control"}, kind)
	}
	if !hasValue {
		return slices.ContainsFunc(l.Params, func(p lesson.Param) bool { return p.Name == param })
	}
	_, err := l.Settings("", []lesson.Setting{{Name: param, Value: value}})
	return err == nil
}

func TestTheTableLeadsFromGoneNamesToTodays(t *testing.T) {
	for id, s := range sections() {
		if id != s[0].now {
			continue
		}
		last := map[string]int{}
		for _, e := range s {
			for _, was := range e.was {
				if e.kind == "stills" {
					_, hasGone := s.spot("stop", was)
					assert.True(t, hasGone || has(t, id, "stop", was), "%s: still %s", id, was)
				} else if e.kind == "spares" {
					assert.True(t, hasObject(t, id, e.now, was), "%s %s lacks %s", id, e.now, was)
				} else if e.kind != "name" || s.object("", was) != nil {
					assert.False(t, has(t, id, e.kind, was), "%s has the %s %s", id, e.kind, was)
				}
			}
			switch {
			case e.kind == "stop":
				_, _, stops := todays(t, e.lesson)
				place := slices.Index(stops, e.scene+"/"+e.now)
				assert.GreaterOrEqual(t, place, last[e.lesson], "%s: order of %s", id, e.now)
				last[e.lesson] = place
			case e.kind == "scene":
				assert.True(t, has(t, e.lesson, e.kind, e.now), "%s: scene %s", id, e.now)
			case e.now != "":
				assert.True(t, has(t, id, e.kind, e.now), "%s: %s %s", id, e.kind, e.now)
			}
		}
	}
}
