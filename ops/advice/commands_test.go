package advice

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// changing matches what makes a command change a cluster's data, offsets or membership. A config
// counts too, since it can delete records. A tool's name alone is no command.
var changing = regexp.MustCompile(
	`--(execute|alter|add-config|delete|cancel|election-type|offset-json-file)\b|` +
		`kafka-(leader-election|delete-records|console-producer|streams-application-reset)\S* -|` +
		`kafka-(storage|transactions|cluster|metadata-quorum|features)(\.sh)?( -\S+ \S+)* ` +
		`(format|abort|force\w*|unregister|add-controller|remove-controller|\w+grade)|` +
		`kafka-topics(\.sh)?( -\S+ \S+)* --create|kafka-console-consumer.* --group|` +
		`kafka-cluster-mirrors\S* -|connect-mirror-maker.sh \S+properties|` +
		`\b(rm|mv) (-\w+ |["$]|\S*/)|\bsed -i|>> "|(kubectl|rpk \w+) (delete|seek|trim)`)

// mentions has, by the beginning of a path, the matches that are no advice for a real cluster.
var mentions = map[string]string{
	// The steps of rebuild-replica.
	"ops/advice/procedures.go":      "--execute",
	"cmd/highwater/audit_repair.go": "--execute|--election-type",

	// The simulator's console takes Kafka's commands, and its help compares its own with them.
	"sim/kafkacli/":                       ".",
	"docs/reference/sandbox-reference.md": "--create|--alter|--delete",
	"docs/reference/differences.md":       "--execute",
	"sim/line/":                           "--alter|--delete|leader-election|abort",
	"docs/reference/commands.md":          "--alter|--delete|leader-election|abort",
	"assets/texts/console.txt":            "--alter|--delete|abort",

	// What an operator has done in a simulation.
	"assets/lessons/":                 "cluster-mirrors|transactions.sh abort|--delete",
	"assets/texts/failures.txt":       "leader-election|unregister",
	"sim/conform/history/sentence.go": "transactions.sh abort",
	"docs/on-call/":                   "rm (kafka|scratch)/",

	// What a reader may paste.
	"ops/pasted/catalog/":     "--execute",
	"ops/kafkaconfig/":        "--",
	"ops/box/classify.go":     "--delete",
	"docs/reference/files.md": "--create|--alter|--delete|--add-config",
}

var (
	notPrinted = regexp.MustCompile(`^(\.git|dist|tests)$|(testdata|node_modules|_test\.go)$`)
	// notAdvice matches comments, the joints of a long string, and the meaning of a tool's error.
	notAdvice = regexp.MustCompile(`(?m)^\s*//.*|" ?\+\s*"|^explain\.kind-.*\n.*\n.*`)
)

// printedTexts returns every source, text, page and manual of the product, by its path.
func printedTexts(t *testing.T) map[string]string {
	extensions := []string{".go", ".txt", ".lesson", ".md", ".html", ".js"}
	root := os.DirFS("../..")
	found := map[string]string{}
	require.NoError(t, fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case notPrinted.MatchString(name) && d.IsDir():
			return fs.SkipDir
		case notPrinted.MatchString(name) || !slices.Contains(extensions, path.Ext(name)):
			return nil
		}
		text, err := fs.ReadFile(root, name)
		found[name] = string(text)
		return err
	}))
	return found
}

// changesIn looks only at the paragraphs that can have a command, which is much faster.
func changesIn(text string) (found []string) {
	signs := []string{"--", "kafka-", "-maker", "rm ", "mv ", "sed -", ">> ", "kubectl", "rpk "}
	hasSign := func(text string) bool {
		return slices.ContainsFunc(signs, func(s string) bool { return strings.Contains(text, s) })
	}
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		if hasSign(paragraph) {
			found = append(found,
				changing.FindAllString(notAdvice.ReplaceAllString(paragraph, ""), -1)...)
		}
	}
	return found
}

func TestNothingPrintsACommandThatChangesACluster(t *testing.T) {
	texts := printedTexts(t)
	require.NotEmpty(t, changesIn(texts["cmd/highwater/audit_repair.go"]))
	for name, text := range texts {
		found := changesIn(text)
		for prefix, allowed := range mentions {
			if strings.HasPrefix(name, prefix) {
				found = slices.DeleteFunc(found, regexp.MustCompile(allowed).MatchString)
			}
		}
		assert.Empty(t, found, name)
	}
}

// A card's commands are put together from parts, so they are checked as they are printed.
func TestACardOnlyReadsOutsideTheStepsOfARebuild(t *testing.T) {
	const reads = `^(highwater (audit|inspect)|grep|kafka-get-offsets.sh) |` +
		`^kafka-\S+ (.* )?((--)?(describe|list)|find-hanging|--dry-run)`
	for _, p := range Procedures {
		assert.Equal(t, p.Name == "rebuild-replica", p.hasSteps(), p.Name)
		for _, step := range slices.Concat(p.Checks, p.Proofs) {
			for _, command := range step.Commands {
				assert.Regexp(t, reads, command)
				assert.Empty(t, changesIn(command), command)
			}
		}
	}
}

func TestACommandThatChangesAClusterIsRecognised(t *testing.T) {
	for _, command := range []string{
		groups + " --reset-offsets --to-earliest --execute",
		topicConfigs + " --alter",
		transactions + " abort" + onePartition,
		"kafka-leader-election.sh" + address,
		"kafka-delete-records.sh" + server,
		"kafka-storage.sh format --config server.properties",
		"mv " + partitionDir + " backup",
		"rm -rf data",
		`echo transaction.state.log.min.isr=1 >> "$CONFIG"`,
	} {
		assert.NotEmpty(t, changesIn(command), command)
	}
}
