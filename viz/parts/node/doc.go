// Package node has the states of brokers and clients, with the words and the colour of each. A new
// state of a broker is a constant, its row in looks and its case in Condition.
package node
