package inspect_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/tests/support/suite"
)

var mutations = flag.Uint64("mutations", 100, "mutated copies of each recorded directory")

// mutate damages or deletes one segment or index file, and says how.
func mutate(t *testing.T, random *rand.Rand, files []inspect.File) ([]inspect.File, string) {
	i := random.IntN(len(files))
	name, p := files[i].Name, bytesOf(t, files[i])
	kind := path.Ext(strings.TrimSuffix(name, ".swap"))
	if len(p) == 0 || kind != ".log" && !strings.HasSuffix(kind, "index") {
		return files, ""
	}
	at := random.IntN(len(p))
	how := []string{"delete", "truncate", "zero", "pad", "flip", "flip"}[random.IntN(6)]
	switch how {
	case "delete":
		return slices.Delete(files, i, i+1), "delete " + name
	case "truncate":
		p = p[:at]
	case "zero":
		clear(p[at:])
	case "pad":
		p = append(p, make([]byte, 72)...)
	default:
		p[at] ^= 1 << random.IntN(8)
	}
	files[i] = file(name, p)
	return files, fmt.Sprint(how, " ", name, " at ", at)
}

// inspect streams the files and clean loads them. Both must predict the same startup.
func TestInspectAndLoadAgreeOnMutatedDirectories(t *testing.T) {
	changed := 0
	for n, dir := range sampleDirs(t) {
		original, opt := load(t, dir), options(t, dir)
		intact := inspect.Directory(dir, original, opt)
		for seed := range *mutations {
			if !suite.Full && seed == 20 {
				break
			}
			random, files := rand.New(rand.NewPCG(seed, uint64(n))), slices.Clone(original)
			steps := make([]string, 1+random.IntN(4))
			for i := range steps {
				files, steps[i] = mutate(t, random, files)
			}
			r := inspect.Directory(dir, files, opt)
			if r.Clean.End != intact.Clean.End {
				changed++
			}
			for clean, want := range map[bool]inspect.Outcome{true: r.Clean, false: r.Crash} {
				l, _, err := log.Load(whole(t, files), log.LoadOptions{Name: "t-0", HW: -1,
					Config: opt.Config, Clean: clean, LogStart: opt.LogStart,
					CleanerCheckpoint: -1})
				where := fmt.Sprintf("%s %v clean=%v: %v; Load: %v", dir, steps, clean, want, err)
				if assert.Equal(t, err != nil, want.Fails != "", where) && err == nil {
					assert.Equal(t, l.EndOffset, want.End, where)
				}
			}
		}
	}
	assert.Greater(t, changed, 20, "mutations that move the log end offset")
}

// The expected values are what Kafka 4.2.0's LogSegment.readNextOffset returned for these files.
func TestLogEndWithADamagedOffsetIndex(t *testing.T) {
	const segment, fails = "00000000000000000026", -1
	for _, c := range []struct{ position, flip, end int64 }{
		{55, 0x10, 66},
		{56, 0x80, 66},
		{63, 0x1, 26},
		{58, 0x2, 26},
		{63, 0x8, fails},
		{62, 0x20, 34084860553473},
		{63, 0x10, 173966512091037697},
		{63, 0xc, 7455274876018884609},
	} {
		files := slices.DeleteFunc(load(t, "multi-segment-0"), func(f inspect.File) bool {
			return f.Name != segment+".index" && f.Name != segment+".log"
		})
		index := bytesOf(t, files[0])
		index[c.position] ^= byte(c.flip)
		got := inspected(file(segment+".index", index), files[1]).Clean
		if got.Fails != "" {
			got.End = fails
		}
		assert.Equal(t, c.end, got.End, c)
	}
}
