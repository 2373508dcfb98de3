package metadata

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/filter"
	"highwater/core/key"
)

// Mirror is a link from another cluster, as an operator has made it.
type Mirror struct {
	Name string
	// Source is the cluster whose id the mirror has learnt when it was made; Bootstrap are the
	// brokers whose addresses it was given last. They may be those of another cluster.
	Source    int
	Bootstrap []api.NodeID
	// Topics are found at the source by their names, beside those that an operator starts; a topic
	// that they leave out is stopped. Groups are those whose offsets are taken over.
	Topics, Groups filter.Filter
}

// At is the cluster that answers at the addresses.
func (m *Mirror) At() int { return m.Bootstrap[0].Cluster() }

// NewMirror reads the settings of a link, by the prototype's names (topics.include) or by
// MirrorMaker's (topics).
func NewMirror(name string, source int, settings []Setting) (m Mirror, err error) {
	lists := []string{"", "__.*", ".*", ""}
	for _, s := range settings {
		if !slices.Contains(mirrorSettings, s.Key) {
			return m, &UnknownError{Key: s.Key}
		}
		lists[slices.Index(mirrorSettings, strings.TrimSuffix(s.Key, ".include"))] = s.Value
	}
	m = Mirror{Name: name, Source: source}
	if m.Topics, err = filter.New(lists[0], lists[1]); err == nil {
		m.Groups, err = filter.New(lists[2], lists[3])
	}
	return m, err
}

var mirrorSettings = []string{"topics", "topics.exclude", "groups", "groups.exclude",
	"topics.include", "groups.include"}

// MirrorSettings are the names of the settings of a link.
func MirrorSettings() []string { return slices.Clone(mirrorSettings) }

func (m *Mirror) mix(k *key.Key) {
	k.Text(m.Name)
	k.Int(int64(m.Source))
	k.Ints(m.Bootstrap)
	m.Topics.Mix(k)
	m.Groups.Mix(k)
}

// Mirror finds a link by name, nil if there is none.
func (m *Image) Mirror(name string) *Mirror {
	for i := range m.Mirrors {
		if m.Mirrors[i].Name == name {
			return &m.Mirrors[i]
		}
	}
	return nil
}

// WithMirror returns the image with a link more, or with one as it is now.
func (m *Image) WithMirror(x Mirror) *Image {
	next := m.following()
	next.Mirrors = append(slices.DeleteFunc(slices.Clone(m.Mirrors), func(old Mirror) bool {
		return old.Name == x.Name
	}), x)
	return next.sealed()
}

// WithoutMirror returns the image without a link. The topics that it copied are ordinary ones.
func (m *Image) WithoutMirror(name string) *Image {
	next := m.following()
	next.Mirrors = slices.DeleteFunc(slices.Clone(m.Mirrors), func(old Mirror) bool {
		return old.Name == name
	})
	next.Topics = slices.Clone(m.Topics)
	for i := range next.Topics {
		if t := &next.Topics[i]; t.Mirror == name {
			t.Mirror, t.Desired = "", 0
		}
	}
	return next.sealed()
}
