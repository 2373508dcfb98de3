// Package actor builds the brokers, sites and clients of every screen. It reads an actor's state
// from a world, and gives it its body, its description and its click target. A screen draws only
// what the actor holds.
package actor
