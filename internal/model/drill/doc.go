// Package drill turns a reader's workload into a failover drill: the commands that set up two
// sites, the operator's buttons, an estimate of the loss, and the report. It draws nothing.
//
// Time is never scaled. One simulated record stands for many real ones, on the link and in counts.
package drill
