// Package disks draws what a partition takes on its leader's disk, as a bar for each cluster. It is
// a diagram, and takes the place of the stage at a stop that names the part "disks".
package disks
