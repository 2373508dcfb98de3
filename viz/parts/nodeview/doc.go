// Package nodeview draws the names of brokers and clients, so that they look the same on every
// screen: a Shape, a Text, and a Label beside or above a log. Like logview, it knows no world and
// no language. Package node supplies the states, and package stage the boxes.
package nodeview
