// Package synced draws the table of what a mirror keeps equal beside the records: topics, configs
// and ACLs.
package synced
