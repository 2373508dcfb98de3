package main

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyWhatAProgramCanReachIsExposed(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"go.mod": {Data: []byte("module shop\ngo 1.24")},
		"shop.go": {Data: []byte(`package shop
			import "shop/internal/store"
			type List[T any] []T
			type Shop struct{ Shelves map[string]*store.Shelf; safe store.Safe }
			func (Shop) Bills() List[store.Bill] { return nil }`)},
		"internal/store/store.go": {Data: []byte(`package store
			type Shelf struct{ Next *Shelf; safe Safe }
			func (*Shelf) Each(func(Item)) {}
			type (Item int; Bill int; Safe int)`)},
	}))
	names, err := exposedIn(dir)
	require.NoError(t, err)
	assert.Equal(t, []string{"store.Bill", "store.Item", "store.Shelf", "store.Shelf.Each",
		"store.Shelf.Next"}, names)
}
