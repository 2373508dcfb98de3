// Package trait names how the simulator treats a kind of event. The traits of each kind are
// declared in core/event/kind.go. A kind without any is shown in its step, and nowhere else.
package trait
