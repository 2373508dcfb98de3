// Package world is the data of a simulation at one moment: clusters, clients, and the wire.
//
//	World ─ Now, Rand
//	  ├─ Clusters ─ Config
//	  │     ├─ Controller ─ image of the metadata, sessions of brokers
//	  │     └─ Brokers ─ image of the metadata, replicas ─ log.Log (real bytes)
//	  ├─ Producers, Consumers
//	  ├─ Net ─ connections, messages
//	  └─ Alarms ─ when a node has something to do by itself
//
// Everything is a value in slices, never in maps: two worlds that were made by the same commands
// print, have a key and compare the same, natively and in WebAssembly. A picture of any moment
// needs nothing but the world.
//
// Clones share the nodes until one of them edits a node (EditBroker, EditController,
// EditProducer), which copies it. Key is equal for worlds that can behave alike, Hash tells moments
// apart as well.
//
// Invariants: a clone shares nothing that anybody writes to; node ids are unique over all clusters
// and clients.
//
// It does not move: what happens next is decided in sim.
package world
