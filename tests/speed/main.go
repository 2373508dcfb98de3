// Command speed measures how fast Highwater reads, decodes and cleans segments, beside Kafka's own
// classes and the client franz-go, on the same data and in the same run. It prints the tables of
// docs/reference/measurements.md and needs Linux, Go, a JDK 25 and Maven:
//
//	cd tests/speed && go run .
//
// It is a module of its own, so that Highwater does not depend on a client of Kafka. Programs, jars
// and data stay in dist/speed, some 9 GB.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

var work = flag.String("work", "../../dist/speed", "directory for programs, jars and logs")

func main() {
	log.SetFlags(0)
	runs := flag.Int("runs", 3, "how often each command runs; the median counts")
	large := flag.Int("large", 1024, "MB of the log that is inspected")
	size := flag.Int("size", 128, "MB of each log that is decoded and cleaned, before compression")
	only := flag.String("only", "", "print one table: reading, decoding or compaction")
	names := flag.String("logs", "none,gzip,snappy,lz4,zstd,single", "logs to decode and clean")
	scale := flag.Int("scale", 10, "also clean logs this many times larger; 1 skips them")
	flag.Parse()
	if name, args := flag.Arg(0), flag.Args(); name != "" {
		measured(name, args[1:])
		return
	}
	tables := []string{"", "reading", "decoding", "compaction"}
	if !slices.Contains(tables, *only) || *runs < 1 || *scale < 1 {
		log.Fatal("invalid -only, -runs or -scale; see -h")
	}
	s := suite{runs: *runs, names: strings.Split(*names, ",")}
	s.prepare()
	if *only == "" || *only == "reading" {
		s.reading(s.data("none", *large))
	}
	if *only == "" || *only == "decoding" {
		s.decoding(*size)
	}
	if *only == "" || *only == "compaction" {
		s.cleaning(slices.Compact([]int{*size, *size * *scale}))
	}
}

// suite is one comparison.
type suite struct {
	runs int
	self string
	// names are codecs, or "single" for uncompressed batches of one record.
	names []string
}

// at is a path in the folder of the comparison.
func at(name string) string {
	path, err := filepath.Abs(filepath.Join(*work, name))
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
func (s *suite) data(name string, size int) string {
	dir, codec, perBatch := at(fmt.Sprintf("%s%d-0", name, size)), name, 100
	if _, err := os.Stat(dir); err == nil {
		return dir
	}
	if name == "single" {
		codec, perBatch = "none", 1
	}
	line := java("Kafka", "data", dir, codec, strconv.Itoa(perBatch), strconv.Itoa(size))
	do(line[0], line[1:]...)
	return dir
}

// logs are the segments of a partition.
func logs(dir string) []string {
	names, err := filepath.Glob(filepath.Join(dir, "*.log"))
	check(err)
	return names
}

// reading compares inspect with reading the same bytes, and with the tool that Kafka has for it.
func (s *suite) reading(dir string) {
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
func (s *suite) decoding(size int) {
	fmt.Println("\n| decoding | Highwater | franz-go | speedup |\n" +
		"| --- | ---: | ---: | ---: |")
	for _, name := range s.names {
		files := logs(s.data(name, size))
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
