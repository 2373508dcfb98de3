// Package pastedtopic turns the configs that kafkaconfig reads into the topic of a forecast, and
// names the storage settings among them that a forecast does not model. It does the same for a
// producer and for MirrorMaker 2, and decides which names of other settings a link may hold.
package pastedtopic
