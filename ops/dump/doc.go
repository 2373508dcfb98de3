// Package dump prints the files of a partition as kafka-dump-log.sh does with --print-data-log and
// --deep-iteration, character for character.
//
// So a script that reads the output of the one reads that of the other, and two dumps can be
// compared with diff. testdata holds what the tool of Kafka 4.2 printed.
//
// It prints what the tool writes to its standard output. What that adds at its end, gaps between
// offsets and indexes that do not fit their log, is in the findings of package inspect. The fields
// of control records that only the log of KRaft has are left out.
package dump
