// Package nodeview draws brokers and clients, so that they look the same on every screen: the box
// of an Actor, and a Label beside or above a log. Like logview, it knows no world and no language.
// Package node supplies the states.
package nodeview
