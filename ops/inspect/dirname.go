package inspect

import (
	"strconv"
	"strings"
)

// PartitionName returns the TOPIC-PARTITION part of a directory name. ok is false if a broker would
// reject the name (LocalLog.parseTopicPartitionName).
func PartitionName(dir string) (name string, ok bool) {
	for _, suffix := range []string{"-delete", "-future", "-stray"} {
		if dot := strings.LastIndexByte(dir, '.'); dot > 0 && strings.HasSuffix(dir, suffix) {
			dir = dir[:dot]
			break
		}
	}
	dash := strings.LastIndexByte(dir, '-')
	_, err := strconv.ParseInt(dir[dash+1:], 10, 32)
	return dir, dash > 0 && err == nil
}

// checkName reports a directory that does not belong in log.dirs.
func (d *directory) checkName() {
	name := d.report.Name
	if _, ok := PartitionName(name); ok || !d.opt.InLogDir {
		return
	}
	d.loadFails = "KafkaException: '" + name + "' is not in the form of topic-partition"
	d.found.file(Error, "directory-foreign", name, NoOffset,
		"the name is not TOPIC-PARTITION, so the broker will not start",
		"Move the directory out of log.dirs.")
}
