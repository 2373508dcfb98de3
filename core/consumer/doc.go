// Package consumer models consumer groups under KIP-848 and the classic protocol: the coordinator's
// Group, with its assignors and rebalances, and the client's Member, with its positions.
//
// It holds the state and the rules. sim decides when a heartbeat, fetch or commit happens.
package consumer
