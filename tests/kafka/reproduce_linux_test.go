//go:build full

package kafka

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

func TestReproduceSaysWhyItCannotStart(t *testing.T) {
	for args, want := range map[string]string{
		"":                     "Usage:",
		"latest":               "unknown Kafka version 'latest'",
		"2.8.0":                "from 3.9.0 on",
		"4.2.0 missing/a.json": "cannot write",
		"4.2.0":                "install Java 17",
	} {
		cmd := child.Command("bash", strings.Fields("reproduce "+args)...)
		cmd.Env = []string{"PATH=" + t.TempDir()}
		out, err := cmd.CombinedOutput()
		assert.Error(t, err, args)
		assert.Contains(t, string(out), want)
	}
}

func TestReproduceCallsAVersionUnknownOnlyIfKafkaItselfIsMissing(t *testing.T) {
	const kafka = "org.apache.kafka:kafka_2.13:jar:4.2.0"
	const plugin = "org.apache.maven.plugins:maven-dependency-plugin:jar:2.8"
	const cached = " was not found in central during a previous attempt."
	tools := t.TempDir()
	for name, script := range map[string]string{
		"java": `echo 'openjdk version "17"'`,
		"mvn":  `echo "[ERROR] $MAVEN_SAYS"; exit 1`,
	} {
		program := []byte("#!/bin/sh\n" + script)
		require.NoError(t, os.WriteFile(filepath.Join(tools, name), program, 0o700))
	}
	for _, c := range []struct{ maven, want string }{
		{"Could not find artifact " + kafka, "no such release"},
		{"Failure to find " + kafka, "no such release"},
		{kafka + cached, "no such release"},
		{"Could not find artifact " + plugin, "could not download"},
		{plugin + cached, "could not download"},
		{"Failed at " + kafka + " -> org.lz4:lz4-java:pom:1.8" + cached, "could not download"},
	} {
		cmd := child.Command("bash", "reproduce", "4.2.0")
		cmd.Env = append(os.Environ(), "PATH="+tools+":"+os.Getenv("PATH"),
			"XDG_CACHE_HOME="+t.TempDir(), "MAVEN_SAYS="+c.maven)
		out, err := cmd.CombinedOutput()
		assert.Error(t, err)
		assert.Contains(t, string(out), c.maven)
		assert.Contains(t, string(out), c.want)
	}
}
