package wiretap

import (
	"slices"
	"strings"

	"highwater/sim/conform/history"
)

// exchange is a Produce request that the proxy saw, and what it did with it and its answer. All of
// them are indexes of lines, -1 if there is no such line.
type exchange struct {
	// number is its name in the recording: #3.
	number, conn string
	// text is what it held: order_events-0 records=1 75 B #42=paid.
	text            string
	asked, answered int
	// held is until when the proxy kept the request, kept until when it kept the answer.
	held, kept int
	// lost says that the request never reached the broker, swallowed that the answer never reached
	// the client.
	lost, swallowed bool
}

const (
	requestForm = "wire  →{} conn{} Produce #{} {}"
	answerForm  = "wire  ←{} conn{} Produce #{} {}"
)

// findExchanges reads what the proxy did with each request before the player needs to know.
func (r *Recording) findExchanges() {
	for i, l := range r.lines {
		if a, ok := history.Match(requestForm, l.text); ok {
			number, text, _ := strings.Cut(a[2]+" "+a[3], " ")
			r.exchanges = append(r.exchanges, exchange{conn: a[1], number: number, text: text,
				asked: i, answered: -1, held: -1, kept: -1})
		}
	}
	for i := range r.exchanges {
		r.follow(&r.exchanges[i])
	}
}

// follow finds what became of a request. A proxy says only of answers that it swallowed them: a
// request that was never answered was lost, unless nothing came back on its connection any more.
func (r *Recording) follow(x *exchange) {
	deaf := false
	for i := x.asked + 1; i < len(r.lines) && r.lines[i].file == r.lines[x.asked].file; i++ {
		text := r.lines[i].text
		a, answer := history.Match(answerForm, text)
		switch {
		case answer && a[2] == x.number:
			x.answered, x.kept = i, i
		case text == "wire  #"+x.number+" waits on the way":
			x.held = r.released(i)
		case text == "wire  the answer to #"+x.number+" waits on the way":
			x.kept = r.released(i)
		case strings.HasPrefix(text, "wire  the answer to #"+x.number+" is "):
			x.swallowed = true
		case strings.HasPrefix(text, "all ") && strings.HasSuffix(text, "the connection breaks"):
			deaf = true
		}
	}
	deaf = deaf || slices.ContainsFunc(r.exchanges, func(y exchange) bool {
		return y.conn == x.conn && y.swallowed && r.lines[y.asked].file == r.lines[x.asked].file
	})
	x.lost = x.answered < 0 && !deaf
}

// released is the line at which the proxy let go what waited: when the operator had done what it
// waited for, or at the latest when something else passed.
func (r *Recording) released(from int) int {
	for i := from; i < len(r.lines); i++ {
		for _, begins := range []string{"isr: ", "alter ", "wire  ←"} {
			if strings.HasPrefix(r.lines[i].text, begins) {
				return i
			}
		}
	}
	return -1
}
