package kafka

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestRecordersOfControllerAndAssignors compiles tests/record/controller, checks that it reproduces
// the recordings that the project keeps, and compares the model with further cases.
func TestRecordersOfControllerAndAssignors(t *testing.T) {
	c := installKafka(t)
	sources, err := filepath.Glob("../record/controller/*.java")
	require.NoError(t, err)
	java := func(args ...string) string {
		classPath := filepath.Join(c.libs, "*") + ":" + c.dir
		return c.run(exec.Command("java", append([]string{"-cp", classPath}, args...)...))
	}
	java(append([]string{"com.sun.tools.javac.Main", "-proc:none", "-d", c.dir}, sources...)...)
	for _, recorder := range []struct{ class, pkg, file, count, test string }{
		{class: "org.apache.kafka.controller.Histories", pkg: "core/controller",
			file: "histories.txt", count: "300", test: "TestControllerMatchesKafka"},
		{class: "Assignments", pkg: "core/internal/consumer",
			file: "assignments.txt", count: "200", test: "TestAssignorsMatchKafka"},
	} {
		kept, err := os.ReadFile(filepath.Join("../..", recorder.pkg, "testdata", recorder.file))
		require.NoError(t, err)
		require.Equal(t, string(kept), java(recorder.class, recorder.count, "1"))

		c.write(recorder.file, java(recorder.class, "1000", "1000"))
		out := c.run(exec.Command("go", "test", "highwater/"+recorder.pkg, "-v", "-run",
			recorder.test, "-args", "-recording", filepath.Join(c.dir, recorder.file)))
		require.Regexp(t, `1000 \w+ are equal`, out)
	}
}
