package history

import (
	"slices"
	"strings"

	"highwater/core/api"
)

// How long a broker's process takes to begin: mostly longer than the session of a life that was
// killed, so that the controller has noticed that one's end.
const (
	slowly  = 15 * api.Second
	quickly = 2 * api.Second
)

// boot is how long a broker took to begin. Where it matters, the recorded records of
// __cluster_metadata tell: a killed broker may still have had its session when this one could lead.
func (p *player) boot(id api.NodeID) api.Span {
	told := p.h.aboutBrokers()
	ready := nth(told, number(id)+" unfenced", p.starts[id])
	for _, b := range p.world().Brokers() {
		if b.Up || !p.world().Home().Image().Broker(b.ID).Active() || ready < 0 {
			continue
		}
		since := 1 + nth(told, number(b.ID)+" unfenced", p.starts[b.ID]-1)
		if since <= ready && !slices.Contains(told[since:ready], number(b.ID)+" fenced") {
			return quickly
		}
	}
	return slowly
}

// inTurn are the steps as they are played: of brokers that were started together, the one comes
// first that could lead first.
func (h *History) inTurn() []Step {
	steps := slices.Clone(h.Steps)
	told, starts := h.aboutBrokers(), map[string]int{}
	ready := func(s Step) int {
		args, _ := Match(startSentence, s.Text)
		return nth(told, strings.TrimPrefix(args[0], "b")+" unfenced", starts[args[0]])
	}
	for from := 0; from < len(steps); {
		to := from
		for to < len(steps) && (to == from || len(steps[to-1].Results) == 0) {
			if _, ok := Match(startSentence, steps[to].Text); !ok {
				break
			}
			to++
		}
		together := slices.Clone(steps[from:to])
		slices.SortStableFunc(together, func(a, b Step) int { return ready(a) - ready(b) })
		for i, s := range together {
			steps[from+i].Text = s.Text // what came back came after all of them
			starts[strings.TrimPrefix(s.Text, "start ")]++
		}
		from = max(to, from+1)
	}
	return steps
}

// startSentence begins a broker.
const startSentence = "start {}"

func number(id api.NodeID) string { return strings.TrimPrefix(id.String(), "b") }

// aboutBrokers are the records about brokers that a dump of __cluster_metadata tells: 3 fenced.
func (h *History) aboutBrokers() []string {
	var out []string
	for _, f := range h.Files {
		for _, line := range lines(f.Text) {
			if text, ok := strings.CutPrefix(line, "meta broker "); ok {
				out = append(out, text)
			}
		}
		if len(out) > 0 {
			break // the others tell the same
		}
	}
	return out
}

// nth finds the place of a text the nth time that it stands in a list, from 0; -1 if it does not.
func nth(list []string, text string, n int) int {
	for i := range list {
		if list[i] == text {
			if n == 0 {
				return i
			}
			n--
		}
	}
	return -1
}
