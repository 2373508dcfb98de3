// Package mirror draws a partition that one cluster copies from another.
//
//	cluster A   [ a ][ b ][ c ][ d ]  ⚑ HW · LEO    shape and colour tell who has written a record
//	            epoch 4    | epoch 5
//	                 ┊ ▼ copies from 3              what is on its way; where a copy ended
//	cluster B   [ a ][ b ][ c ]  ⚑ HW ⚑ LEO         pale: here, but nobody can read it yet
//
//	__mirror_state: 1 LOG_ALIGNMENT 2 EPOCH_FENCING 3 MIRRORING      leader epochs ─●5─────●15─
//
// The same offset stands in one column of all logs. What is written of the copy stands beside what
// is being done about it, and the leader epochs of both clusters stand on one ruler. It decides
// nothing: when an epoch is raised is asked of core/mirror, through viz/cluster.
//
// The picture has only the logs and the mirror's arrow, until a stop names more. Each cluster is a
// box around its log. parts.go has the table of rows, and layout.go fits it once for a scene.
package mirror
