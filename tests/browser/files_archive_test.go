//go:build full

package browser

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// lookAtFiles shows the inspector at each size, and ends at the largest.
func (p *tab) lookAtFiles(name string) {
	for _, size := range [][2]int{{390, 844}, {760, 460}, {1366, 650}, {1440, 900}} {
		p.resize(setup{w: size[0], h: size[1]})
		p.await("a picture of that size", fits)
		p.look(fmt.Sprint(name, size[0]))
	}
}

func TestArchiveOfThreeBrokers(t *testing.T) {
	root := t.TempDir()
	for name, sample := range map[string]string{"b1/orders-0": "transactional-0",
		"b2/orders-0": "transactional-0", "b3/orders-0": "transactional-0",
		"b1/orders-0.bak": "plain-0", "b2/visits-0": "damaged/truncated-tail-0"} {
		require.NoError(t, os.CopyFS(filepath.Join(root, name), os.DirFS(segments+sample)))
	}
	var packed bytes.Buffer
	z, archive := zip.NewWriter(&packed), filepath.Join(t.TempDir(), "logs.zip")
	require.NoError(t, errors.Join(os.Remove(root+"/b3/orders-0/00000000000000000000.log"),
		os.WriteFile(root+"/b1/meta.properties", nil, 0o600), z.AddFS(os.DirFS(root)), z.Close()))
	require.NoError(t, os.WriteFile(archive, packed.Bytes(), 0o600))

	p := newTab(t, setup{})
	p.visit(siteURL + "en/files/")
	p.await("the program", `"ready" in document.documentElement.dataset`)
	p.drop(segments + "README.md")
	p.await("what it is", `document.getElementById("wrong").textContent.includes("a text file")`)
	p.drop(archive)
	p.await("the overview", said+`.includes("Checked 5 of 5")`)
	require.Contains(t, eval[string](p, said), "The broker will not start")
	p.lookAtFiles("files-overview-")
	p.touch("b1/orders-0")
	p.await("the comparison", said+`.includes("Replica C seems to have lost")`)
	p.lookAtFiles("files-three-")
	p.touch("A = B")
	p.await("another pair", `!`+said+`.includes("seems to have lost")`)
	p.touch("All partitions")
	p.await("the overview again", said+`.includes("Checked 5 of 5")`)
}

// The replicas were recorded on Kafka: with a lost .txnindex, with a missed delete beside a batch
// of 9.7 MB, and healthy ones with an old message format.
func TestNestedArchivesOpenAsDiverged(t *testing.T) {
	files := fstest.MapFS{}
	for _, name := range []string{"lost-txnindex", "large-batch", "old-format"} {
		data, err := os.ReadFile("../../cmd/highwater/testdata/reports/audit-" + name + "/t.tgz")
		require.NoError(t, err)
		files[name+".tgz"] = &fstest.MapFile{Data: data}
	}
	var packed bytes.Buffer
	z, archive := zip.NewWriter(&packed), filepath.Join(t.TempDir(), "evidence.zip")
	require.NoError(t, errors.Join(z.AddFS(files), z.Close()))
	require.NoError(t, os.WriteFile(archive, packed.Bytes(), 0o600))

	p := openFilesPage(t, setup{})
	p.drop(archive)
	p.await("all comparisons", said+`.includes("replicas of 3 of 3")`)
	require.Contains(t, eval[string](p, said), "have diverged: orders-0, documents-0.")
	p.lookAtFiles("files-diverged-")
	p.touch("lost-txnindex.tgz/b/orders-0")
	p.await("the cause", said+`.includes("contradicts the transaction's marker")`)
	p.lookAtFiles("files-txnindex-")
}
