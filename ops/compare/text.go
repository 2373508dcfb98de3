package compare

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/ops/inspect"
)

// Lines tells the report in words.
func (r *Report) Lines() []string {
	if r.Same() {
		return append(r.lines(), notChecked(r)...)
	}
	return r.lines()
}

// NotChecked names what no comparison of replicas covers.
const NotChecked = "other replicas, faults that all of these share, and offset and time indexes"

// notChecked qualifies reports without a difference.
func notChecked(reports ...*Report) []string {
	var markersOnly []string
	for _, r := range reports {
		for i := range r.Sides {
			if r.Sides[i].MarkersOnly && !slices.Contains(markersOnly, r.Label(i)) {
				markersOnly = append(markersOnly, r.Label(i))
			}
		}
	}
	text := "Not checked: " + NotChecked + "."
	if markersOnly != nil {
		text += " Transaction indexes of " + strings.Join(markersOnly, ", ") + " are missing or " +
			"unreadable, and assumed to match the markers."
	}
	return inspect.Fold("", text)
}

// Disjoint reports that a replica has batches, but no offset is in both logs.
func (r *Report) Disjoint() bool {
	a, b := &r.Sides[0], &r.Sides[1]
	return r.From >= min(a.End, b.End) && a.Batches+b.Batches > 0
}

func (r *Report) lines() []string {
	out := []string{r.sideLine(0), r.sideLine(1)}
	for _, note := range r.harmless() {
		out = append(out, inspect.Fold("", note)...)
	}
	if r.PolicyAssumed() {
		out = append(out, policyAssumedText)
	}
	out = append(out, r.unreadLines()...)
	switch {
	case r.Same() && r.lost():
		return slices.Concat(out, []string{""}, inspect.Fold("", "A replica has lost records, or "+
			"its copy is incomplete. No key differs in the rest. Do not make it the leader; run "+
			"highwater inspect on it."), r.recordLines())
	case r.Same() && r.Complete() && r.Disjoint():
		return append(out, "", "Nothing was compared: the logs have no offsets in common.")
	case r.Same() && r.Complete() && r.options.Uncompacted:
		return append(out, "", "The replicas agree on every committed record compared.")
	case r.Same() && r.Complete():
		out = append(out, "", "The replicas agree on the latest committed value of every "+
			"key compared.")
		return append(out, r.recordLines()...)
	case r.Same():
		return append(out, "", "No differences in the data that could be read.")
	}
	seen := " visible to read_committed consumers:"
	if r.damaged() {
		seen = " in the readable data (the unreadable part may be the cause):"
	} else if !r.Complete() {
		seen = " in the batches that were compared:"
	}
	out = append(out, "", count(int64(len(r.Found))+r.More, "difference", "differences")+seen)
	for i := range r.Found {
		out = append(out, r.Found[i].lines(r, i+1)...)
	}
	if r.More > 0 {
		out = append(out, fmt.Sprintf("  … and %d more", r.More))
	}
	if slices.ContainsFunc(r.Found, func(d Divergence) bool { return len(d.Key) > ValueMax }) {
		out = append(out, "Long keys are shortened here; -json prints them whole.")
	}
	return append(out, r.adviceLines()...)
}

// unreadLines says what was left out of the comparison, and why.
func (r *Report) unreadLines() (out []string) {
	for i := range r.Sides {
		s := &r.Sides[i]
		if n := s.Unread - s.TooLarge; n > 0 {
			out = append(out, fmt.Sprintf("%s: %s could not be read; run `highwater "+
				"inspect` for details",
				r.Label(i), count(n, "batch or file", "batches or files")))
		}
		if s.TooLarge > 0 {
			out = append(out, inspect.Fold("", fmt.Sprintf("%s: %s not compared. At offset %d, %s.",
				r.Label(i), count(s.TooLarge, "batch was", "batches were"), s.LimitOffset,
				s.Limit))...)
		}
	}
	return out
}

const policyAssumedText = "Assumed: cleanup.policy=compact. Use -set to give the actual policy."

func (r *Report) sideLine(i int) string {
	s := &r.Sides[i]
	offsets := "empty"
	if start := max(s.Start, s.LostBelow); start < s.End {
		offsets = fmt.Sprintf("offsets %d..%d", start, s.End-1)
	}
	return fmt.Sprintf("%s %s: %s, last stable offset %d, %s", r.Label(i), inspect.Visible(s.Name),
		offsets, s.Stable, count(s.Batches, "batch", "batches"))
}

func count(n int64, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return strconv.FormatInt(n, 10) + " " + many
}

// harmless tells what differs without a reader noticing.
func (r *Report) harmless() []string {
	var out []string
	add := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	a, b := &r.Sides[0], &r.Sides[1]
	if a.Start != b.Start {
		add("Offsets below %d were not compared: one log starts later (retention, "+
			"DeleteRecords or a lost segment)", r.From)
	}
	if short := 0; a.End != b.End {
		if b.End < a.End {
			short = 1
		}
		add("%s is %s behind; the comparison assumes that it will fetch them",
			r.Label(short), count(max(a.End, b.End)-min(a.End, b.End), "offset", "offsets"))
	}
	for i := range r.Sides {
		if s := &r.Sides[i]; s.LostBelow > 0 {
			add("%s seems to have lost its first segments: its leader epochs cover offset %d, "+
				"but its files start at %d. If the topic is tiered, pass -set "+
				"remote.storage.enable=true", r.Label(i), s.Start, s.LostBelow)
		}
		if s := &r.Sides[i]; s.LostUpTo > 0 {
			add("%s lacks its newest records: its checkpoints reach offset %d, but its log ends "+
				"at %d", r.Label(i), s.LostUpTo, s.End)
		}
		if n := r.Sides[i].Misindexed; n > 0 {
			add("%s's .txnindex files contradict its markers for %s; run `highwater inspect` on "+
				"it, or check that the copy is complete", r.Label(i), count(n, "batch", "batches"))
		}
		if n := r.Sides[i].Only; n > 0 {
			add("%s only in %s",
				count(n, "committed record is", "committed records are"), r.Label(i))
		}
	}
	if n := r.Rewritten - r.Retimed; n > 0 {
		text := count(n, "batch has", "batches have") + " different bytes at the same offsets"
		if !r.options.Uncompacted && r.Others == 0 {
			text += ", which compaction can cause"
		}
		add("%s", text)
	}
	if r.Retimed > 0 && r.Others == 0 {
		what := "the same records with different timestamps"
		if !r.Complete() {
			what = "different timestamps"
		}
		add("%s %s, which compaction cannot cause: these may not be replicas of one partition, "+
			"or were exported with different -now", count(r.Retimed, "batch has", "batches have"),
			what)
	}
	if r.Epochs > 0 {
		add("%s only in the leader epoch, which the CRC does not cover",
			count(r.Epochs, "batch differs", "batches differ"))
	}
	return out
}

// lines tells one divergence: its name, its place, and what each replica gives.
func (d *Divergence) lines(r *Report, n int) []string {
	head := fmt.Sprintf("%3d. %s in %s at offset %d", n, d.Kind, r.Label(d.Replica), d.Offset)
	switch {
	case d.Kind == OtherRecord:
		head = fmt.Sprintf("%3d. %s at offset %d", n, d.Kind, d.Offset)
	case d.Ambiguous():
		head = fmt.Sprintf("%3d. %s in %s or %s in %s at offset %d", n, d.Kind, r.Label(d.Replica),
			d.Alternative(), r.Label(1-d.Replica), d.Offset)
	case d.Overwritten && !d.WrongIndex:
		head = fmt.Sprintf("%3d. missed marker in %s (%s if it was an ABORT) at offset %d", n,
			r.Label(d.Replica), d.Kind, d.Offset)
	}
	if d.Producer >= 0 {
		head += fmt.Sprintf(", producer %d", d.Producer)
	}
	if d.Kind == OtherRecord {
		return append([]string{head}, r.otherRecordLines()...)
	}
	if d.Kind == StuckLSO {
		return []string{head, "     read_committed consumers " + r.stops(d, d.Replica) + ", and " +
			r.stops(d, 1-d.Replica)}
	}
	if d.Key != nil {
		head += ", key " + KeyText(d.Key)
	}
	out := []string{head}
	for side := range d.Readings {
		text := d.Readings[side].text()
		if d.Overwritten && d.Readings[side].Offset < 0 {
			text = "no record at that offset"
		}
		out = append(out, "     "+r.Label(side)+" returns "+text)
	}
	if note := d.evidence(r.Label(d.Replica)); note != "" {
		out = append(out, inspect.Fold("     ", note)...)
	}
	if d.Unconfirmed {
		out = append(out, "     Unconfirmed: a later batch that was not compared may overwrite "+
			"this key in both.")
	}
	return out
}

// otherRecordLines names what each replica would lose if it were truncated to match the other.
func (r *Report) otherRecordLines() []string {
	out := []string{"     The logs diverge here: they have different records at " +
		count(r.Others, "offset", "offsets") + "."}
	for side, first := range r.firstOthers {
		out = append(out, "     "+r.Label(side)+" has "+first)
	}
	return out
}

// describe names a record of the batch at hand.
func (s *side) describe(x *item) string {
	if x.control {
		return "a control record"
	}
	key, reading := s.recordAt(x.offset)
	if key == nil {
		return reading.text()
	}
	return "key " + KeyText(key) + ", " + reading.text()
}

// stops says whether an open transaction holds back the consumers of one side.
func (r *Report) stops(d *Divergence, side int) string {
	switch stable := d.Readings[side].Offset; {
	case stable < r.Sides[side].End:
		return fmt.Sprintf("stop at offset %d on %s", stable, r.Label(side))
	case side == d.Replica:
		return fmt.Sprintf("will stop at offset %d on %s", d.Offset, r.Label(side))
	}
	return "do not stop on " + r.Label(side)
}

// evidence explains a divergence that the latest values of its key do not show.
func (d *Divergence) evidence(replica string) (text string) {
	switch {
	case d.WrongIndex:
		text = replica + "'s .txnindex contradicts the transaction's marker."
	case d.Overwritten:
		text = replica + " has the record, although compaction has already removed its marker."
	}
	if d.Overwritten {
		text += " The key's latest value agrees, but consumers that read the whole log differ."
	}
	return text
}

// text is what a reader gets for the key.
func (r *Reading) text() string {
	switch {
	case r.Offset < 0:
		return "nothing"
	case r.Value == nil:
		return fmt.Sprintf("a tombstone (offset %d)", r.Offset)
	}
	return fmt.Sprintf("%s (offset %d)", quoted(r.Value, r.Size), r.Offset)
}

func quoted(p []byte, size int) string {
	text := strconv.Quote(string(p))
	if size > len(p) {
		text += fmt.Sprintf("… (%d bytes)", size)
	}
	return text
}
