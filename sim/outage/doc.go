// Package outage is the stop-watch of a failover: what it has cost that a topic goes on in another
// cluster, once by a mirror and once by MirrorMaker 2.
//
//	cluster A   orders    997 998 999 1000 … 1019 ✗        taken by A, and lost with it
//	                                            │◀─ silent ─▶│
//	cluster B   orders    997 998 999                        1001   the first record of B's own
//	            A.orders  997 998 999                        1000
//
// Everything is counted from the events of a run: what clients were told to be written, what was
// copied, who has read what. It knows no world and decides nothing.
package outage
