package subject

import "slices"

// Arrangement is how a picture places a cluster. It lets pacing and words follow the picture
// without knowing the name of a screen.
type Arrangement uint8

// The arrangements.
const (
	Logs     Arrangement = iota // the replicas of a partition, on offsets that stay in place
	Flow                        // logs that scroll, between producers and consumers
	Sites                       // the copies of a partition in several clusters
	Requests                    // a diagram of one producer's requests along time
)

// Parts says which optional parts of a picture are drawn at one stop, as the stops so far have
// declared with show= and hide=. For example, after show=(removal-timer), a tombstone's countdown
// is drawn at that stop and the later ones, until one hides it.
//
// A part that is shown stays in Shown until it is hidden, but a screen draws some only where they
// are Wanted. The zero value is a full picture.
type Parts struct {
	// Wanted is what that stop shows. Shown also has the earlier stops' parts, unless hidden since.
	Wanted, Shown, Hidden []string
	// ByName is set if only the named parts are drawn, and not all but the hidden ones.
	ByName bool
	// Usual, if set, are the parts that a full picture has. Any other must be named.
	Usual []string
	// Arrangement is that of the picture which they are parts of.
	Arrangement Arrangement
}

// Shows reports whether to draw a part that stays once a stop has asked for it.
func (p *Parts) Shows(name string) bool {
	if p.ByName {
		return p.Names(name)
	}
	isUsual := p.Usual == nil || slices.Contains(p.Usual, name) || p.Names(name)
	return isUsual && !slices.Contains(p.Hidden, name)
}

// ShowsIf is like Shows, but a part that no stop has asked for must also have something to say.
func (p *Parts) ShowsIf(name string, relevant bool) bool {
	return p.Names(name) || relevant && p.Shows(name)
}

// ShowsHere reports whether to draw a part that a stop shows for itself alone.
func (p *Parts) ShowsHere(name string) bool {
	return p.Wants(name) || !p.ByName && p.Shows(name)
}

// Names reports whether a stop has asked for a part, and none has hidden it since.
func (p *Parts) Names(name string) bool { return slices.Contains(p.Shown, name) }

// Wants reports whether this stop asks for a part. A small stage drops such parts last, and only
// they may replace the picture.
func (p *Parts) Wants(name string) bool { return slices.Contains(p.Wanted, name) }

// HidesFollowers reports whether a picture of Logs has only one replica.
func (p *Parts) HidesFollowers() bool { return slices.Contains(p.Hidden, "followers") }

// ComparesReplicas reports whether the picture has the Logs of all of them.
func (p *Parts) ComparesReplicas() bool { return p.Arrangement == Logs && !p.HidesFollowers() }

// FileParts are those that are drawn on the files of a log.
var FileParts = []string{"segments", "ages", "batches", "byte-scale", "checklist", "codecs",
	"dirty-ratio", "file-names", "horizon", "indexes", "log-start", "offset-index", "offset-map",
	"recovery", "retention-size", "size-limit", "sizes", "sources", "startup", "time-axis",
	"time-index", "zoom"}

// NeedsFiles reports whether a picture of Logs has one of those, or only one replica.
func (p *Parts) NeedsFiles() bool {
	return p.Arrangement == Logs && (p.HidesFollowers() || slices.ContainsFunc(FileParts, p.Names))
}
