// Package readlog gives the events of both kinds of consumers one form, for the screens' cards,
// tables and actions.
package readlog
