// Package verbs describes how each command to the cluster plays: its sentence, how far to look
// ahead for its consequences, and how to try it without letting time pass. Lessons and the sandbox
// read the same table.
package verbs
