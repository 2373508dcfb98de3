// Package planner places the cast of a scene: producers, brokers, consumers, the links between them
// and their outcomes.
//
//	                  ┌ Broker 1 ─ rows ──────── outcome ┐
//	┌ shop ───┐       └──────────────────────────────────┘       ┌ billing ┐
//	│ records │ ────▶ ┌ Broker 2 ─ rows ─────────────────┐ ────▶ │ records │
//	└─────────┘       └──────────────────────────────────┘       └ outcome ┘
//
// A screen says what each client needs in its Cast, and supplies the rows inside its Brokers. Plan
// tries the arrangements, from the clearest, and returns the Layout that leaves out the least.
//
// The planner knows no world and draws nothing. Its input covers every stop of a scene, so nothing
// moves while that plays. Package stage draws into its places.
package planner
