// Package costs draws what a failover has cost or would cost, in lost records and in downtime.
package costs
