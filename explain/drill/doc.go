// Package drill turns a reader's workload into a failover drill: the commands that set up two
// sites, the operator's buttons and the next of them, estimates of the loss and the rereads, and
// the report. It draws nothing.
//
// Time is never scaled. One simulated record stands for many real ones, on the link and in counts.
package drill
