package pasted

import (
	"cmp"
	"slices"
	"strings"
)

// causeEvidence maps details of an error to the causes they prove, most specific first.
var causeEvidence = []struct{ text, cause string }{
	{"No space left on device", "disk-full"},
	{"Disk quota exceeded", "disk-full"},
	{"not enough space on the disk", "disk-full"},
	{"being used by another process", "file-in-use"},
	{"занят другим процессом", "file-in-use"}, // Windows localizes its errors
	{"另一个程序正在使用此文件", "file-in-use"},
	{"user-mapped section open", "file-in-use"},
	{"AccessDeniedException*:\\* -> ", "file-in-use"},
	{"AccessDeniedException", "file-access"},
	{"Permission denied", "file-access"},
	{"Read-only file system", "file-access"},
	{"Input/output error", "bad-disk"},
	{"Too many open files", "low-limits"},
	{"Map failed", "low-limits"},
	{"Operation not permitted", "file-access"},
	{"Structure needs cleaning", "bad-disk"},
	{"File name too long", "name-too-long"},
	{"Stale file handle", "shared-volume"},
	{"No locks available", "shared-volume"},
	{"/.nfs*resource busy", "shared-volume"},
	{"Exception*: Invalid argument", "shared-volume"},
	{"append to a full", "index-full"},
	{"NoSuchFileException", "file-missing"},
	{"No such file or directory", "file-missing"},
	{"cannot find the path specified", "file-missing"},
	{"Access is denied", "file-access"},
	{"RemoteLogManager is not ready", "remote-metadata-lag"},
	{"cannot accept message without key", "key-forgotten"},
	{"with partition count*not present", "partitioner"},
}

// ProvenCause returns the one of the kind's causes that an exception names, or "".
func (k *Kind) ProvenCause(exception string) string {
	for _, e := range causeEvidence {
		if !slices.Contains(k.Causes, e.cause) {
			continue
		}
		if _, ok := match(e.text, exception); ok {
			return e.cause
		}
	}
	return ""
}

// fatalMarks are how clients say that they will not retry an error.
var fatalMarks = []string{"to fatal ", "FATAL", "Fatal ", "hit fatal", "KafkaJSNonRetriableError",
	"KafkaJSNumberOfRetriesExceeded", "] Crash: ", "Task is being killed"}

// IsFatal reports whether a line says that the client has given up, whatever the error.
func IsFatal(line string) bool { return containsAny(line, fatalMarks) }

// causeHints make a cause the likeliest without ruling out the others.
var causeHints = []struct{ text, cause string }{
	{`:\`, "file-in-use"},
	{"while locking directory", "file-access"},
	{"Shutdown broker because all", "earlier-disk-error"},
	{"already offline", "earlier-disk-error"},
	{"Stopping serving", "earlier-disk-error"},
	{"Failed to create", "file-access"},
	{"can be created or validated", "file-access"},
	{" /tmp/", "file-missing"},
	{"stored broker", "wrong-volume"},
	{"previous node id", "wrong-volume"},
	{"previous remote log segment metadata was not found", "remote-metadata-lag"},
	{"InterruptedException", "remote-readers"},
	{"rejected from", "remote-readers"},
	{"Error connecting to node", "dns"},
	{"i/o timeout", "slow-broker"},
	{"Broker: Request timed out", "slow-follower"},
	{"localhost", "wrong-address"},
	{"lost+found", "mount-root"},
	{"security.protocol", "tls-mismatch"},
	{"SSL handshake failed", "certificate-untrusted"},
	{"Consumer group session timed out", "network"},
	{"metadata has changed", "subscription-changed"},
	{"topic has changed", "subscription-changed"},
	{"subscription", "subscription-changed"},
}

// RankedCauses returns the kind's causes, starting with the one that the line hints at.
func (k *Kind) RankedCauses(line string) []string {
	for _, hint := range causeHints {
		if i := slices.Index(k.Causes, hint.cause); i >= 0 && strings.Contains(line, hint.text) {
			return slices.Concat(k.Causes[i:i+1], k.Causes[:i], k.Causes[i+1:])
		}
	}
	return k.Causes
}

// LookFor returns the next command for the likeliest cause. Checking free space is the default
// for file errors, but says nothing about most of their causes.
func (k *Kind) LookFor(cause string) string {
	if k.Look != lookSpace {
		return k.Look
	}
	switch cause {
	case "file-access", "file-missing", "name-too-long":
		return "ls -la DIR"
	case "file-in-use":
		return "resmon.exe"
	case "shared-volume":
		return "findmnt -T DIR"
	case "earlier-disk-error":
		return nextCommands["serverlog"]
	case "bad-disk":
		return "dmesg -T"
	case "low-limits":
		return lookLimits
	}
	return k.Look
}

// fileRemedies replace the general advice on a file error, by its cause.
var fileRemedies = map[string]string{
	"file-in-use": "windows", "file-missing": "vanished", "file-access": "permissions",
	"shared-volume": "volume", "bad-disk": "bad-disk", "low-limits": "files",
	"disk-full": "disk-full",
}

// RemediesFor returns the keys of the texts that say what to do, given the likeliest cause. A
// routine message has none.
func (k *Kind) RemediesFor(cause string) []string {
	switch {
	case k.remedy == "":
		return nil
	case k.producerRemedy != "":
		return []string{k.fittedRemedy(k.remedy), k.producerRemedy}
	// Outside a log directory, a missing file is more likely a wrong path than deleted data.
	case k.remedy == "directory", k.remedy == "file" && cause != "file-missing":
		return []string{k.fittedRemedy(cmp.Or(fileRemedies[cause], k.remedy))}
	}
	return []string{k.fittedRemedy(k.remedy)}
}
