package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"highwater/ops/advice"
)

// toolClasses maps Kafka's scripts to the classes that they start. Maven has only the jars.
var toolClasses = map[string]string{
	"kafka-console-consumer.sh":    "org.apache.kafka.tools.consumer.ConsoleConsumer",
	"kafka-log-dirs.sh":            "org.apache.kafka.tools.LogDirsCommand",
	"kafka-reassign-partitions.sh": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
	"kafka-server-start.sh":        "-Dlog4j2.level=INFO kafka.Kafka",
	"kafka-storage.sh":             "kafka.tools.StorageTool",
	"kafka-topics.sh":              "org.apache.kafka.tools.TopicCommand",
}

const toolScript = `#!/bin/sh
exec java -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms128m -XX:-UsePerfData \
	-cp '%s/*' %s "$@"
`

// tools is a directory with Kafka's scripts and highwater.
type tools struct{ dir, libs string }

func installTools(binary string) (t tools, err error) {
	install := exec.Command("bash", "tests/tools/install", "kafka")
	install.Env = append(os.Environ(), "HIGHWATER_KAFKA="+advice.Release)
	install.Stderr = os.Stderr
	libs, err := install.Output()
	if err != nil {
		return t, fmt.Errorf("cannot install Kafka from this directory: %w", err)
	}
	t.dir, err = os.MkdirTemp("", "kafka-tools")
	if err != nil {
		return t, err
	}
	t.libs = strings.TrimSpace(string(libs))
	for name, class := range toolClasses {
		script := fmt.Appendf(nil, toolScript, t.libs, class)
		if err := os.WriteFile(filepath.Join(t.dir, name), script, 0o755); err != nil {
			return t, err
		}
	}
	target := filepath.Join(t.dir, "highwater")
	provide := exec.Command("go", "build", "-o", target, "./cmd/highwater")
	if binary != "" {
		provide = exec.Command("cp", binary, target)
	}
	provide.Stderr = os.Stderr
	return t, provide.Run()
}
