package planner

import (
	"cmp"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
)

// Layout is where everything stands throughout a scene.
type Layout struct {
	// Choice is the index of the Brokers that it has room for.
	Choice int
	Columns
	// Body is the brokers, with the rows above and below them.
	Body    draw.Box
	Brokers []Broker
	// Gap is the least height between two brokers.
	Gap float32
	// Producers and Consumers are the cards that have found room.
	Producers, Consumers []Card
	fit.Shortage

	rows   map[string]draw.Box
	linked bool
}

// Row is the place of a row outside the brokers. It is empty if the row has found no room.
func (l *Layout) Row(name string) draw.Box { return l.rows[name] }

// arrangement is one way to put the clients around the brokers.
type arrangement struct {
	producers, consumers draw.Side
	// tight gives the rows inside the brokers their least width, and the cards fewer records.
	tight bool
	// cramped also lets the cards lose words. It is only for keeping what is named.
	cramped bool
	// narrowNames puts the names beside the rows, in their least width, to save height.
	narrowNames bool
}

// draft is a layout in the making.
type draft struct {
	Layout
	arrangement
	stage   *Stage
	cast    *Cast
	brokers *Brokers
	// If both kinds of clients share a column, the first block is empty.
	producerCards, consumerCards cardBlock
	// hidden counts the clients without a card, and omitted the rows without room. overflow is the
	// height that the essential rows lack.
	hidden, omitted int
	overflow        float32
}

// Plan lays out a scene with the first choice of brokers that leaves out nothing that is named, or
// else with the one that leaves out the least. It lacks the height that its first try does, so that
// a figure grows into that.
func Plan(stage Stage, cast Cast, choices ...Brokers) *Layout {
	cast.outcomeSizes, cast.cardWidths = map[outcomeKey]outcomeSize{}, map[cardKey]cardWidths{}
	var best *draft
	try := func(choice int, a arrangement) {
		d := &draft{Layout: Layout{Choice: choice, linked: cast.Linked}, arrangement: a,
			stage: &stage, cast: &cast, brokers: &choices[choice]}
		if !d.divideWidth() {
			return
		}
		d.divideHeight()
		if best != nil {
			d.Lacking = best.Lacking
		}
		if best == nil || d.isBetterThan(best) {
			best = d
		}
	}
	isWhole := func() bool { return best != nil && len(best.Dropped) == 0 }
	for choice := 0; choice < len(choices) && !isWhole(); choice++ {
		for _, a := range arrangements(&stage, &cast) {
			if isWhole() && (best.hidden+best.omitted == 0 || stage.Grows || a.cramped) {
				break
			}
			try(choice, a)
		}
	}
	// The lowest form is also worth the producers' cards, if it leaves the brokers a button.
	needsLowest := func(brokers *Brokers) bool {
		return best.overflow > 0 ||
			brokers.AsideLeast > 0 && slices.Contains(best.Dropped, rowProducers)
	}
	for choice := 0; choice < len(choices) && needsLowest(&choices[choice]); choice++ {
		try(choice, arrangement{producers: draw.Up, consumers: draw.Down, tight: true,
			cramped: true, narrowNames: true})
	}
	return &best.Layout
}

func (d *draft) isBetterThan(other *draft) bool {
	return cmp.Or(cmp.Compare(d.overflow, other.overflow),
		cmp.Compare(len(d.Dropped), len(other.Dropped)), cmp.Compare(d.hidden, other.hidden),
		cmp.Compare(d.omitted, other.omitted)) < 0
}

// arrangements lists those to try, the clearest first. One of them fits any width.
func arrangements(stage *Stage, cast *Cast) (list []arrangement) {
	// A low stage has hardly any room for rows of cards, so it rather narrows the logs.
	const phoneWidth, lowHeight = 480, 260
	beside := arrangement{producers: draw.Left, consumers: draw.Right}
	below := arrangement{producers: draw.Left, consumers: draw.Down}
	around := arrangement{producers: draw.Up, consumers: draw.Down}
	above := arrangement{producers: draw.Up, consumers: draw.Right}
	sides := []arrangement{beside, {producers: draw.Right, consumers: draw.Right}, below}
	if cast.ConsumersBelow {
		sides = []arrangement{below, beside}
	} else if cast.Linked { // arrows in both directions would cross
		sides = []arrangement{beside, below}
	}
	usual, tight := slices.Concat(sides, []arrangement{around}), append(sides, around, above)
	if stage.Area.W < phoneWidth || cast.ProducersAbove {
		usual, tight = []arrangement{around}, []arrangement{around}
	} else if stage.Area.H < lowHeight && !stage.Grows {
		usual = sides
	}
	for i, a := range slices.Concat(usual, tight, tight) {
		a.tight, a.cramped = i >= len(usual), i >= len(usual)+len(tight)
		if len(cast.Producers) == 0 {
			a.producers = draw.Up
		}
		if len(cast.Consumers) == 0 {
			a.consumers = draw.Down
		}
		if !slices.Contains(list, a) {
			list = append(list, a)
		}
	}
	return list
}

// hide notes that a client has no card.
func (d *draft) hide(c *Client) {
	d.hidden += max(len(c.Members), 1)
	if c.Named {
		d.Dropped = append(d.Dropped, c.Name)
	}
}
