package pasted

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachVariationHasItsOwnName(t *testing.T) {
	catalog := loadCatalog()
	for _, v := range variations {
		kind := catalog.kind(v.key)
		want := *kind
		v.applyTo(&want)
		want.details = []string{v.name()}
		assert.NotEmpty(t, v.name(), v.key)
		assert.Equal(t, &want, kind.WithDetail(v.name()), v.key)
	}
}

func TestAConsumerGetsNoProducersRemedy(t *testing.T) {
	for _, kind := range Kinds() {
		assert.Empty(t, kind.WithDetail(detailConsumer).producerRemedy, kind.Key)
	}
}

// Saved links hold these names. Add to the file; if a text is renamed, set variation.detail.
func TestVariationsKeepTheNamesThatLinksStore(t *testing.T) {
	stored, err := os.ReadFile("testdata/details.txt")
	require.NoError(t, err)
	var names []string
	for _, v := range variations {
		names = append(names, v.key+":"+v.name())
	}
	assert.ElementsMatch(t, strings.Fields(string(stored)), names)
}

func TestWhichDetailsALineGivesItsKind(t *testing.T) {
	for _, c := range []struct{ kind, line, want string }{
		{"coordinator-moved", "for transaction x", "transaction-coordinator"},
		{"coordinator-moved", "it has moved", "either-coordinator"},
		{"coordinator-moved", "NOT_COORDINATOR", ""},
		{"coordinator-log-failed", "for group g", "group-log-failed"},
		{"unreachable", "Bootstrap broker x", "bootstrap"},
		{"unreachable", "Error reading field", ""},
		{"unreachable", "[ReplicaFetcher 1]", "follower other-role"},
		{"directory-failed", "[ReplicaFetcher 1]", ""},
	} {
		kind := loadCatalog().kind(c.kind).varied(c.line).ForRole(c.line)
		assert.Equal(t, c.want, strings.Join(kind.Details(), " "), c)
	}
	plain := loadCatalog().kind("unreachable")
	fitted := plain.WithDetail("bootstrap")
	assert.Equal(t, "tls-mismatch", fitted.Causes[0])
	assert.Equal(t, "peer", plain.WithDetail(detailFollower).remedy)
	assert.Same(t, fitted, fitted.WithDetail("bootstrap"), "a detail applies once")
	assert.Same(t, plain, plain.WithDetail("at-start"), "and only to its kind")
	assert.Empty(t,
		loadCatalog().kind("coordinator-log-failed").WithDetail("group-log-failed").Lesson)
}

func TestTheRemedyForAFileFollowsItsCause(t *testing.T) {
	for _, c := range []struct{ kind, cause, want string }{
		{"directory-failed", "file-missing", "vanished"}, {"directory-failed", "other",
			"directory"},
		{"file-failed", "file-access", "permissions"}, {"file-failed", "file-missing", "file"},
		{"too-many-files", "file-access", "files"}, {"not-leader", "", "leader leader-retries"},
	} {
		assert.Equal(t, strings.Fields(c.want), loadCatalog().kind(c.kind).RemediesFor(c.cause), c)
	}
	assert.Nil(t, new(Kind).RemediesFor(""), "a routine message has none")
}

func TestEveryLinkIsOfAKnownKind(t *testing.T) {
	catalog := loadCatalog()
	for name, at := range lessons() {
		key, detail, _ := strings.Cut(name, ":")
		assert.Equal(t, at.stop, catalog.kind(key).WithDetail(detail).Stop, name)
	}
}
