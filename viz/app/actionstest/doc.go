// Package actionstest picks random menu actions for property tests.
package actionstest
