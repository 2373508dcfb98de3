package history

import (
	"slices"
	"strconv"
	"strings"
)

// row is a line of a dump with its number in the file. One that is loose may read as it likes here.
type row struct {
	number int
	text   string
	loose  bool
	// masked says that the text was changed for the comparison without a ~ to show it.
	masked bool
}

// mask hides what depends on the wall clock or on chance: whatever follows a ~.
func mask(text string) string {
	var b strings.Builder
	for {
		at := strings.IndexByte(text, '~')
		if at < 0 {
			b.WriteString(text)
			return b.String()
		}
		b.WriteString(text[:at+1])
		text = strings.TrimLeft(text[at+1:], "-0123456789")
	}
}

func fillIn(form, word string) string { return strings.Replace(form, "{}", word, 1) }

func numbered(dump []string) []row {
	out := make([]row, 0, len(dump))
	for i, text := range dump {
		out = append(out, row{number: i + 1, text: mask(text)})
	}
	return out
}

// stableDump leaves out what may be so or otherwise in a dump of replicas: in the checkpoint of
// leader epochs, the line of a broker that led without writing, which goes from the file some time
// after it leads no more. Only of the leader it is sure to be there.
func stableDump(dump []string) []row {
	var leader string
	if len(dump) > 0 {
		if args, ok := Match("part {} leader={} replicas={}", dump[0]); ok {
			leader = "b" + args[1]
		}
	}
	written := map[string]bool{}
	for _, text := range dump {
		if args, ok := Match("{} batch {} le={} pid={}", text); ok {
			written[args[0]+" "+args[2]] = true
		}
	}
	var out []row
	for _, l := range loosen(maskSizes(numbered(dump))) {
		args, ok := Match("{} epoch {} start={}", l.text)
		if ok && args[0] != leader && !written[args[0]+" "+args[1]] {
			continue
		}
		out = append(out, l)
	}
	return out
}

// loosen marks what a broker answers from below the high watermark that others know already: it
// hears of it with its next fetch, which may come before or after the question.
func loosen(rows []row) []row {
	known := func(l row) (name string, hw int64) {
		args, ok := Match("{} fetch hw={} lso={}", l.text)
		if !ok {
			return "", 0
		}
		hw, _ = strconv.ParseInt(args[1], 10, 64)
		return args[0], hw
	}
	var most int64
	for _, l := range rows {
		_, hw := known(l)
		most = max(most, hw)
	}
	behind := ""
	for i := range rows {
		if name, hw := known(rows[i]); name != "" {
			behind = ""
			if hw < most {
				behind = name
			}
		}
		kind := head(rows[i].text)
		rows[i].loose = behind != "" && (kind == behind+" fetch" || kind == behind+" sees")
	}
	return rows
}

// maskSizes hides the size of a batch with a delete horizon, and of its segment: the horizon is the
// batch's base timestamp, so that the varints of its records' timestamps depend on the clock.
func maskSizes(rows []row) []row {
	segment := 0
	for i := range rows {
		if strings.Contains(rows[i].text, " seg ") {
			segment = i
		}
		if text := stable(rows[i].text); text != rows[i].text {
			rows[i].text = text
			rows[segment].text = without(rows[segment].text, " bytes=")
		}
	}
	return rows
}

// stable is a line by itself, without what depends on the clock.
func stable(text string) string {
	text = mask(text)
	if strings.Contains(text, " batch ") && strings.Contains(text, " horizon=") {
		text = without(text, " size=")
	}
	return text
}

// without hides the value after a name.
func without(text, name string) string {
	head, rest, ok := strings.Cut(text, name)
	if !ok {
		return text
	}
	return head + name + "~" + strings.TrimLeft(rest, "0123456789~")
}

// stableMeta leaves out what may be so or otherwise in the records of __cluster_metadata: a second
// record that fences a broker (after its shutdown its session ends too), and the controlled
// shutdown of a broker that does not lead this partition, since that is written only if it leads
// another one, and the recorded cluster had topics of other histories. Of brokers that begin
// together either may register first. Nor is a bare "meta broker N" compared: Kafka 4.4 writes it
// after each registration, with nothing but the broker's cordoned log directories.
func stableMeta(dump []string) []row {
	var out []row
	leader, fenced := "", map[string]bool{}
	for _, l := range numbered(dump) {
		if id, ok := strings.CutPrefix(l.text, "meta broker "); ok &&
			strings.Trim(id, "0123456789") == "" {
			continue
		}
		for _, word := range strings.Fields(l.text) {
			if id, ok := strings.CutPrefix(word, "leader="); ok {
				leader = id
			}
		}
		if id, what := aboutBroker(l); id != "" {
			again := what == "fenced" && fenced[id]
			fenced[id] = what == "fenced" || what == "registered"
			if again || what == "in-controlled-shutdown" && id != leader {
				continue
			}
		}
		out = append(out, l)
	}
	return arrivals(out)
}

// stableState sorts the partitions of each record of __transaction_state, which Kafka writes in
// hash order.
func stableState(dump []string) []row {
	rows := numbered(dump)
	for i := range rows {
		if args, ok := Match("{} partitions={} start={}", rows[i].text); ok {
			set := slices.Sorted(strings.SplitSeq(args[1], ","))
			rows[i].text = args[0] + " partitions=" + strings.Join(set, ",") + " start=" + args[2]
		}
	}
	return rows
}

// aboutBroker takes apart: meta broker 2 fenced. Other lines have no id.
func aboutBroker(l row) (id, what string) {
	if args, ok := Match("meta broker {} {}", l.text); ok {
		return args[0], args[1]
	}
	return "", ""
}

// arrivals puts the registration of a broker right before its unfencing, and of brokers that became
// ready one after the other each right before the change that lets it into the ISR: which comes
// first depends on how fast their processes are.
func arrivals(rows []row) []row {
	for i := len(rows) - 1; i >= 0; i-- {
		id, what := aboutBroker(rows[i])
		ready := slices.IndexFunc(rows[i:], func(l row) bool {
			other, what := aboutBroker(l)
			return other == id && what == "unfenced"
		})
		if what == "registered" && ready > 1 {
			l := rows[i]
			copy(rows[i:], rows[i+1:i+ready])
			rows[i+ready-1] = l
		}
	}
	for i, change := range rows {
		from := i // where those begin who became ready right before the change
		for from > 0 && arrived(rows[from-1]) {
			from--
		}
		var in, later []row
		for _, l := range rows[from:i] {
			if id, _ := aboutBroker(l); letsIn(change.text, id) {
				in = append(in, l)
			} else {
				later = append(later, l)
			}
		}
		if len(in) > 0 {
			copy(rows[from:], slices.Concat(in, []row{change}, later))
		}
	}
	return rows
}

// arrived tells a line about a broker that begins.
func arrived(l row) bool {
	_, what := aboutBroker(l)
	return what == "registered" || what == "unfenced"
}

// letsIn tells whether a change names a broker in the ISR.
func letsIn(change, id string) bool {
	_, rest, _ := strings.Cut(change, " isr=[")
	isr, _, _ := strings.Cut(rest, "]")
	return slices.Contains(strings.Split(isr, ", "), id)
}
