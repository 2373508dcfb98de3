//go:build full

package inspect_test

import (
	"strings"
	"testing"

	"highwater/ops/inspect"
)

// TestEveryFlippedByte: a bit that changes anywhere in a healthy directory is told about, unless
// what is there can have been written like that.
func TestEveryFlippedByte(t *testing.T) {
	for _, dir := range sampleDirs(t) {
		files := load(t, dir)
		size := int64(0)
		for _, f := range files {
			size += f.Size
		}
		if strings.HasPrefix(dir, "damaged/") || size > 9000 {
			continue
		}
		opt := options(t, dir)
		before := inspect.Directory(dir, files, opt)
		for i := range files {
			p := bytesOf(t, files[i])
			whole := files[i]
			for at := range p {
				bit := byte(1) << ((at*5 + 3) % 8)
				p[at] ^= bit
				files[i] = file(whole.Name, p)
				after := inspect.Directory(dir, files, opt)
				if !tells(before, after, whole.Name) && !legal(dir, whole.Name, before, after) {
					t.Errorf("%s/%s: bit %#x of byte %d is not told", dir, whole.Name, bit, at)
				}
				p[at] ^= bit
			}
			files[i] = whole
		}
	}
}
