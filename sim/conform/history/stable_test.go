package history

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

// compared compares two dumps of replicas under a differs.txt of two runs.
func compared(want, got []string, differs string) *Report {
	h := &History{}
	h.readDiffers(differs, "run1")
	p := &player{h: h}
	p.compareDump(File{Name: "01-x.txt", Text: strings.Join(want, "\n") + "\n"}, stableDump(want),
		stableDump(got))
	return &p.report
}

// TestAFollowerMayBeOneFetchBehind: what it answers from below the others' high watermark is not
// compared; what the leader answers is.
func TestAFollowerMayBeOneFetchBehind(t *testing.T) {
	settled := []string{"b1 fetch hw=5 lso=5 start=0 aborted=", "b1 sees read_committed 0:a=1",
		"b2 fetch hw=5 lso=5 start=0 aborted=", "b2 sees read_committed 0:a=1", "b2 seg 0 bytes=70"}
	behind := append([]string{}, settled...)
	behind[2], behind[3] = "b2 fetch hw=0 lso=0 start=0 aborted=", "b2 sees read_committed"
	r := compared(behind, settled, "")
	require.True(t, r.Equal())
	require.Equal(t, 2, r.Left)
	require.Equal(t, 3, r.Compared)
	require.False(t, compared(settled, behind, "").Equal(), "here it had the time")
	behind[4] = "b2 seg 0 bytes=71"
	require.False(t, compared(behind, settled, "").Equal())
}

// TestWhatAnotherRunHadMayStandHere and nothing else.
func TestWhatAnotherRunHadMayStandHere(t *testing.T) {
	const differs = "--- run1/01-x.txt\n+++ run2/01-x.txt\n@@ -2 +2,2 @@\n-b1 rec 1 ts=+10 a=1\n" +
		"+b1 rec 1 ts=+10 a=2\n+b1 rec 2 ts=+20 b=2\n"
	want := []string{"b1 rec 0 ts=+5 z=0", "b1 rec 1 ts=+10 a=1", "b1 rec 3 ts=+30 c=3"}
	for _, c := range []struct {
		got string
		ok  bool
	}{
		{"0 ts=+5 z=0|1 ts=+10 a=1|3 ts=+30 c=3", true},
		{"0 ts=+5 z=0|1 ts=+10 a=2|2 ts=+20 b=2|3 ts=+30 c=3", true},
		{"0 ts=+5 z=0|3 ts=+30 c=3", true},
		{"0 ts=+5 z=0|1 ts=+10 a=1|4 ts=+20 d=2|3 ts=+30 c=3", false},
		{"0 ts=+5 z=0|1 ts=+10 a=1", false},
		{"0 ts=+5 z=0|1 ts=+10 a=1|3 ts=+30 c=3|4 ts=+40 d=4", false},
	} {
		var got []string
		for line := range strings.SplitSeq(c.got, "|") {
			got = append(got, "b1 rec "+line)
		}
		require.Equal(t, c.ok, compared(want, got, differs).Equal(), c.got)
	}
}

// TestTheLastCheckpointCounts: not those before it, nor their order, nor one that the group at the
// target had not heard of.
func TestTheLastCheckpointCounts(t *testing.T) {
	point := func(group, up, down string) string {
		return "checkpoint ~1 group=" + group + " upstream=" + up + " downstream=" + down
	}
	want := []string{"sync ~0 upstream=0 downstream=0", point("g", "5", "1"), point("f", "3", "3"),
		point("g", "5", "4"), "target-group f offset=3", "target-group g offset=4",
		"target-group h offset=7"}
	h := &History{}
	f := File{Name: "x", Text: strings.Join(want, "\n")}
	require.Equal(t, map[string]bool{"f": false, "g": false, "h": true}, h.unsure(f))
	texts := func(dump ...string) (out []string) {
		for _, r := range stableInternals(dump, h.unsure(f)) {
			out = append(out, r.text)
		}
		return out
	}
	require.Equal(t, []string{"sync ~ upstream=0 downstream=0",
		"checkpoint ~ group=f upstream=3 downstream=3",
		"checkpoint ~ group=g upstream=5 downstream=4"}, texts(want...)[:3])
	require.Empty(t, texts(point("h", "9", "7")))
}

// TestBootIsToldByTheMetadata: a broker began quickly if a killed one was fenced after it could
// lead.
func TestBootIsToldByTheMetadata(t *testing.T) {
	for told, want := range map[string]api.Span{
		"":                                      slowly,
		"2 fenced|1 fenced|2 unfenced":          slowly,
		"2 fenced|2 unfenced|1 fenced":          quickly,
		"1 fenced|1 unfenced|2 unfenced":        quickly,
		"1 fenced|1 unfenced|1 fenced|2 fenced": slowly,
	} {
		text := "meta broker " + strings.ReplaceAll(told, "|", "\nmeta broker ") + "\n"
		p, err := begin(&History{Name: "A", Files: []File{{"01-metadata.txt", text}}})
		require.NoError(t, err)
		if strings.Contains(told, "1 unfenced") {
			p.starts[1] = 1
		}
		for _, name := range []string{"b2", "b1"} {
			_, err = p.kill([]string{name})
			require.NoError(t, err)
			if name == "b2" {
				require.NoError(t, p.pass(slowly)) // its session is over
			}
		}
		require.Equal(t, want, p.boot(2), told)
	}
}

func TestMaskedLinesAreCountedSeparately(t *testing.T) {
	r := compared([]string{"b1 seg 0 bytes=70", "b1 rec 0 ts=~17 a=1"},
		[]string{"b1 seg 0 bytes=70", "b1 rec 0 ts=~99 a=1"}, "")
	require.True(t, r.Equal())
	require.Equal(t, 2, r.Compared)
	require.Equal(t, 1, r.Masked)
}
