package stepper

import (
	"highwater/core/decision"
	"highwater/core/why"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/viz/parts/stepview"
)

// The names by which a mark finds its place in a picture. The lines of the MTRO and the MXRO are
// terms that the prose lights too, so they have no prefix.
const (
	part      = subject.PartPrefix
	wholeNode = ""
	mtroLine  = "mtro"
	mxroLine  = "mxro"
	siteEpoch = part + "site-epochs"
)

// gauges maps a rule to the parts of a picture that show what the rule compares, by the names that
// screens give those parts. Records and segments are not listed, because a turn lights them itself.
var gauges = map[decision.Rule][]string{
	decision.SegmentBytes:        {part + "size-limit"},
	decision.RetentionMS:         {part + "retention"},
	decision.RetentionAhead:      {part + "retention"},
	decision.RetentionBytes:      {part + "retention-size"},
	decision.RetentionBytesAhead: {part + "retention-size"},
	decision.LogStart:            {part + "log-start", subject.NameBookmark},
	decision.Dirty:               {part + "dirty-ratio"},
	decision.NotDirty:            {part + "dirty-ratio"},
	decision.AboveMTRO:           {mtroLine},
	decision.BelowMTRO:           {mtroLine},
	decision.MTRO:                {mtroLine},
	decision.MTROKept:            {mtroLine},
	decision.AboveMXRO:           {mxroLine},
	decision.BelowMXRO:           {mxroLine},
	decision.MXRO:                {mxroLine},
	decision.SequenceNext:        {part + "memory"},
	decision.SequenceWrong:       {part + "memory"},
	decision.MinISR:              {part + "isr"},
	decision.EnoughISR:           {part + "isr"},
	decision.Stable:              {subject.NameLSO},
	decision.AttemptsLeft:        {part + "mirror-states"},
	decision.AttemptsSpent:       {part + "mirror-states"},
	decision.Translation:         {part + "translation"},
}

// addGauges highlights the parts of the picture that show what a turn's test compares.
func (w writer) addGauges(v *stepview.View, p *toldTurn) {
	decides := w.node(p, p.From)
	if p.Stay != nil {
		decides = w.node(p, p.Stay.From)
	}
	light(v, decides, gauges[p.Test.Rule]...)
	// An index lookup, a commit or a roll that no world shows yet goes to the screen as an event.
	// Such a turn, and a timeout, is about that event more than about the nodes of its test.
	switch {
	case p.Name == conversation.LookupIndex:
		v.Sought = &p.Event
		light(v, decides, part+".index")
	case p.Name == conversation.Commit:
		v.Commit = &p.Event
	case p.Name == conversation.Timeout:
		light(v, decides, stepview.TimedOut)
	case p.Event.Why == why.SegmentFull:
		v.Overflow = &p.Event
	default:
		w.lightTested(v, p, decides)
	}
}

func light(v *stepview.View, n stepview.Node, names ...string) {
	for _, name := range names {
		v.Marks = append(v.Marks, stepview.Mark{Node: n, Name: name, Partition: v.Partition})
	}
}

// lightTested highlights what a rule compares on other nodes, or at an offset.
func (w writer) lightTested(v *stepview.View, p *toldTurn, decides stepview.Node) {
	switch p.Test.Rule {
	case decision.Session:
		light(v, w.node(p, p.Event.Node), wholeNode)
	case decision.Diverged:
		v.Marks = append(v.Marks, stepview.Mark{Node: decides, Partition: v.Partition,
			Name: subject.OffsetName(p.Test.Limit - 1),
			End:  w.in.Say("steps.log-end", "n", p.Test.Limit)})
	case decision.MinISR, decision.EnoughISR, decision.Elected, decision.Unclean:
		if state := p.After.Of(p.From).Partition(p.Event.Topic, p.Event.Part); state != nil {
			for _, id := range state.ISR {
				light(v, w.node(p, id), wholeNode)
			}
		}
	// EpochLead is the lead of one site's epoch over the other's, so both sites are lit.
	case decision.EpochLead:
		for b := range p.After.AllBrokers() {
			light(v, w.node(p, b.ID), siteEpoch)
		}
	case decision.StaleEpoch, decision.FreshEpoch:
		light(v, decides, wholeNode)
		for b := range p.After.AllBrokers() {
			if b.ID.Cluster() == p.After.ClusterOf(p.From) {
				light(v, w.node(p, b.ID), siteEpoch)
			}
		}
	}
}
