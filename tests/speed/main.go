// Command speed measures how fast Highwater reads, decodes and cleans segments, beside Kafka's own
// classes and the client franz-go, on the same data and in the same run. It prints the tables of
// docs/speed.md and needs Linux, Go, a JDK 17 and Maven:
//
//	cd tests/speed && go run .
//
// It is a module of its own, so that Highwater does not depend on a client of Kafka. Programs, jars
// and data stay in dist/speed, some 3 GB.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
)

const work = "../../dist/speed"

// codecs are Kafka's, in the order of their numbers.
var codecs = []string{"none", "gzip", "snappy", "lz4", "zstd"}

func main() {
	log.SetFlags(0)
	runs := flag.Int("runs", 5, "how often each command runs; the median counts")
	large := flag.Int("large", 1024, "MB of the log that is inspected")
	size := flag.Int("size", 128, "MB of each log that is decoded and cleaned, before compression")
	flag.Parse()
	if name, args := flag.Arg(0), flag.Args(); name != "" {
		measured(name, args[1:])
		return
	}
	s := suite{runs: *runs}
	s.prepare()
	for _, codec := range codecs {
		s.data(codec, codec, 100, *size)
	}
	s.data("single", "none", 1, *size)
	s.data("large", "none", 100, *large)
	s.reading()
	s.decoding()
	s.cleaning()
}

// suite is one comparison.
type suite struct {
	runs int
	self string
}

// at is a path in the folder of the comparison.
func at(name string) string {
	path, err := filepath.Abs(filepath.Join(work, name))
	check(err)
	return path
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// prepare builds both sides.
func (s *suite) prepare() {
	check(os.MkdirAll(at("classes"), 0o755))
	var err error
	s.self, err = os.Executable()
	check(err)
	do("go", "build", "-C", "../..", "-o", at("highwater"), "./cmd/highwater")
	if _, err := os.Stat(at("lib")); err != nil {
		do("mvn", "-q", "-B", "dependency:copy-dependencies", "-DoutputDirectory="+at("lib"))
	}
	do("javac", "-cp", at("lib")+"/*", "-d", at("classes"), "Kafka.java")
}

func do(name string, args ...string) {
	c := exec.Command(name, args...)
	c.Stdout, c.Stderr = os.Stderr, os.Stderr
	check(c.Run())
}

// java is a command line of Kafka's side, with the heap that its scripts give a broker.
func java(args ...string) []string {
	class := at("lib") + "/*:" + at("classes")
	return append([]string{"java", "-Xmx1g", "-XX:+UseG1GC", "-cp", class}, args...)
}

// data lets Kafka's classes write a partition, unless it is there.
func (s *suite) data(name, codec string, perBatch, size int) {
	dir := at(name + "-0")
	if _, err := os.Stat(dir); err == nil {
		return
	}
	line := java("Kafka", "data", dir, codec, strconv.Itoa(perBatch), strconv.Itoa(size))
	do(line[0], line[1:]...)
}

// logs are the segments of a partition.
func logs(dir string) []string {
	names, err := filepath.Glob(filepath.Join(dir, "*.log"))
	check(err)
	return names
}

// reading compares inspect with reading the same bytes, and with the tool that Kafka has for it.
func (s *suite) reading() {
	dir := at("large-0")
	bare := s.median(append([]string{s.self, "checksum"}, logs(dir)...)...)
	inspect := s.median(at("highwater"), "inspect", dir)
	dump := java("kafka.tools.DumpLogSegments", "--deep-iteration", "--files")
	files := bytes.Join(bytesOf(logs(dir)), []byte(","))
	tool := run(append(dump, string(files))...)
	fmt.Println("\n| 100 records per batch | CPU time | memory |\n" +
		"| --- | ---: | ---: |")
	for _, row := range []struct {
		name string
		cost cost
	}{{"bytes and CRC-32C alone", bare}, {"`highwater inspect`", inspect},
		{"`kafka-dump-log.sh --deep-iteration`", tool}} {
		fmt.Printf("| %s | %.2f s | %d MB |\n", row.name, row.cost.seconds, row.cost.memory>>20)
	}
}

func bytesOf(list []string) (out [][]byte) {
	for _, s := range list {
		out = append(out, []byte(s))
	}
	return out
}

// decoding compares both decoders, which check the CRC of each batch and give every record.
func (s *suite) decoding() {
	fmt.Println("\n| decoding | Highwater | franz-go | speedup |\n" +
		"| --- | ---: | ---: | ---: |")
	for _, name := range append(codecs, "single") {
		files := logs(at(name + "-0"))
		ours := s.median(append([]string{s.self, "decode"}, files...)...)
		theirs := s.median(append([]string{s.self, "franz"}, files...)...)
		fmt.Printf("| %s | %.2f s, %d MB | %.2f s, %d MB | %.1f |\n", title(name), ours.seconds,
			ours.memory>>20, theirs.seconds, theirs.memory>>20, theirs.seconds/ours.seconds)
	}
}

func title(name string) string {
	if name == "single" {
		return "none, one record per batch"
	}
	return name
}

// cleaning compares `highwater clean`, the whole process, with passes of Kafka's Cleaner in a JVM
// that has started and opened the log: the first pass, and the last after it has warmed up.
func (s *suite) cleaning() {
	fmt.Printf("\n| one compaction pass | Highwater | Kafka, first pass | Kafka, warmed up | " +
		"speedup | same bytes |\n| --- | ---: | ---: | ---: | ---: | --- |\n")
	for _, name := range append(codecs, "single") {
		dir, out := at(name+"-0"), at("cleaned-0")
		var copies []string
		for i := range s.runs {
			copies = append(copies, at(fmt.Sprintf("copy%d-0", i)))
			check(os.RemoveAll(copies[i]))
			check(os.CopyFS(copies[i], os.DirFS(dir)))
		}
		kafka := run(java(append([]string{"Kafka", "clean"}, copies...)...)...)
		passes := numbers(kafka.output)
		first, warm := passes[0], passes[len(passes)-1]
		var all []cost
		for range s.runs {
			check(os.RemoveAll(out))
			all = append(all, run(at("highwater"), "clean", dir, "-o", out))
		}
		ours := middle(all)
		fmt.Printf("| %s | %.2f s, %d MB | %.2f s | %.2f s, %d MB | %.1f to %.1f | %s |\n",
			title(name), ours.seconds, ours.memory>>20, first, warm, kafka.memory>>20,
			warm/ours.seconds, first/ours.seconds, alike(copies[0], out))
		for _, dir := range append(copies, out) {
			check(os.RemoveAll(dir))
		}
	}
}

// alike tells whether two directories have the same segments.
func alike(a, b string) string {
	if len(logs(a)) != len(logs(b)) {
		return "no"
	}
	for _, path := range logs(a) {
		x, err := os.ReadFile(path)
		check(err)
		y, err := os.ReadFile(filepath.Join(b, filepath.Base(path)))
		if err != nil || !bytes.Equal(x, y) {
			return "no"
		}
	}
	return "yes"
}
