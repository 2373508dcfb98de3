// Package nodeview draws brokers and clients, so that they look the same on every screen: a Label
// beside or above a log, a Card, and a Consumer with its records. Like logview, it knows no world
// and no language. Package node supplies the states.
package nodeview
