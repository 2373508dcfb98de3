package main

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/core/cleaner"
	"highwater/ops/inspect"
	"highwater/text/amount"
)

// print writes what a person on call wants to know first: whether the cleaner or retention would
// come now, what keeps them away and what would change that. What keeps nothing back follows in one
// sentence.
func (a *whyAnswer) print(out io.Writer, read []string) error {
	w := bufio.NewWriter(out)
	paragraph := func(text string) {
		for _, line := range inspect.Fold("", a.settings.qualify(text)) {
			fmt.Fprintln(w, inspect.Visible(line))
		}
	}
	for _, text := range a.warnings() {
		paragraph(text)
	}
	head := fmt.Sprintf("%s, offsets %d..%d: ", a.l.Name, a.l.LogStart, a.l.EndOffset-1)
	if a.l.LogStart == a.l.EndOffset {
		head = fmt.Sprintf("%s, empty, next offset %d: ", a.l.Name, a.l.EndOffset)
	}
	switch {
	case a.metadata:
		paragraph(head + "the KRaft metadata log is not compacted. Old segments are deleted " +
			"after a snapshot; see metadata.max.retention.bytes and metadata.max.retention.ms.")
	case !a.l.Config.Compact && a.settings.assumes("cleanup.policy"):
		paragraph(head + "not compacted, because cleanup.policy is delete.")
		if a.Keyless >= 0 {
			paragraph(fmt.Sprintf("The record at offset %d has no key, which a compacted topic "+
				"rejects.", a.Keyless))
		}
	case !a.l.Config.Compact:
		paragraph(head + "cleanup.policy does not include compact.")
	case a.choice.Eligible:
		paragraph(head + "eligible for compaction now.")
		a.rows(w)
	default:
		paragraph(head + "not eligible for compaction now.")
		a.rows(w)
	}
	if a.retention != nil && a.assumesCompact() {
		paragraph("If cleanup.policy includes delete (the files do not show this):")
	}
	for _, line := range a.retentionLines() {
		paragraph(line)
	}
	for _, line := range append(inspect.UncheckedLines(a.unchecked), a.settings.lines()...) {
		fmt.Fprintln(w, line)
	}
	if a.settings.assumes() {
		paragraph("For the actual values, pass the output of kafka-configs.sh --describe --all " +
			"with -config.")
	}
	paragraph("The broker's clock is taken to be " + inspect.Clock(a.now) + " UTC (-now).")
	var taken, remarks []string
	for _, text := range read {
		if strings.HasPrefix(text, "-") {
			taken = append(taken, text)
		} else {
			remarks = append(remarks, strings.ToUpper(text[:1])+text[1:]+".")
		}
	}
	if len(taken) > 0 {
		paragraph("Checkpoints read: " + strings.Join(taken, ", ") + ".")
	}
	for _, text := range remarks {
		paragraph(text)
	}
	return w.Flush()
}

// warnings are what the reader must know before the answer.
func (a *whyAnswer) warnings() []string {
	list := []string{a.settings.Warning, a.warning()}
	if a.l.Config.Compact && !a.metadata {
		list = append(list, a.keylessWarning())
	}
	return slices.DeleteFunc(list, func(text string) bool { return text == "" })
}

// assumesCompact reports whether cleanup.policy=compact is only a guess.
func (a *whyAnswer) assumesCompact() bool {
	return a.l.Config.Compact && slices.ContainsFunc(a.checks, func(c cleaner.Check) bool {
		return c.Question == cleaner.AskPolicy && c.Answer == cleaner.Unknown
	})
}

// rows tells each condition that does not hold or is not known, with what would change it, and
// names the others.
func (a *whyAnswer) rows(w io.Writer) {
	var fine []string
	red := false
	for i := range a.checks {
		c := &a.checks[i]
		text := a.settings.qualify(" " + a.sentence(c))[1:]
		switch {
		case c.Answer == cleaner.Green && !a.due(c):
			if text != "" {
				fine = append(fine, text)
			}
			continue
		case red && (c.Answer == cleaner.Red && len(c.Changes) == 0 ||
			c.Question == cleaner.AskUncleanable && c.Answer == cleaner.Unknown):
			continue // it follows from a line above, or may explain what is explained
		}
		red = red || c.Answer == cleaner.Red
		text += changes(". To pass this check: ", c) + a.afterRoll(c)
		head := fmt.Sprintf("  %-17s", c.Question)
		for _, line := range inspect.Fold(strings.Repeat(" ", len(head)), text+".") {
			fmt.Fprintln(w, inspect.Visible(head+line[len(head):]))
			head = strings.Repeat(" ", len(head))
		}
	}
	for _, line := range inspect.Fold("  ", "Checks passed: "+strings.Join(fine, "; ")+".") {
		fmt.Fprintln(w, inspect.Visible(line))
	}
}

// changes lists a check's changes, of which one is enough.
func changes(lead string, c *cleaner.Check) (text string) {
	for i := range c.Changes {
		text += lead + change(&c.Changes[i])
		lead = "; or "
	}
	return text
}

// afterRoll names the check that would fail after the roll that a check advises, if any.
func (a *whyAnswer) afterRoll(c *cleaner.Check) string {
	if len(c.Changes) == 0 || c.Changes[0].Kind != cleaner.WriteRecord {
		return ""
	}
	at := a.now + c.Changes[0].Value
	next, isBlocked := cleaner.BlockerAfterRoll(a.l, cleaner.Settings{}, a.known, at)
	if !isBlocked {
		return ""
	}
	return ". After a roll by age, another check would fail: " + a.sentence(&next) +
		changes(". To pass that one: ", &next)
}

// due tells that deletions may go and wait for a pass that does not come.
func (a *whyAnswer) due(c *cleaner.Check) bool {
	return c.Question == cleaner.AskHorizon && c.Want > 0 && !a.choice.Eligible
}

// The units to which long spans are rounded.
const (
	second = 1000
	minute = 60 * second
	hour   = 60 * minute
	month  = 30 * 24 * hour
)

// since is how long something takes, as precisely as a person asks.
func since(ms int64) string {
	unit := int64(1)
	switch {
	case ms >= month:
		unit = hour
	case ms >= hour:
		unit = minute
	case ms >= 10*second:
		unit = second
	}
	return amount.Duration(amount.EN, (ms+unit/2)/unit*unit)
}

// sized is how much something is, percent a share in parts per million.
func sized(n int64) string { return amount.Size(amount.EN, n) }

func percent(ppm int64) string { return amount.Share(amount.EN, ppm) }

// sentence says what was found: in full if it keeps the cleaner away, otherwise in a few words.
func (a *whyAnswer) sentence(c *cleaner.Check) string {
	red := c.Answer == cleaner.Red
	pick := func(ifRed, ifGreen string) string {
		if red {
			return ifRed
		}
		return ifGreen
	}
	switch c.Question {
	case cleaner.AskPolicy:
		if c.Answer == cleaner.Unknown {
			if a.l.CleanerCheckpoint >= 0 {
				return "compact is assumed because the partition has a cleaner checkpoint; " +
					"pass the actual cleanup.policy with -config"
			}
			return "compact is assumed; pass the actual cleanup.policy with -config"
		}
		return "cleanup.policy includes compact"
	case cleaner.AskActive:
		if !red {
			return ""
		}
		return fmt.Sprintf("all uncompacted records are in the active segment, which is "+
			"never compacted; it holds %s and rolls at %s", sized(c.Have), sized(c.Want))
	case cleaner.AskTransaction:
		if !red {
			return "no open transaction holds back a rolled segment"
		}
		return fmt.Sprintf("an open transaction holds the last stable offset at %d, below the "+
			"high watermark, %d", c.Have, c.Want)
	case cleaner.AskReplicas:
		if c.Answer == cleaner.Unknown {
			return "no current replication-offset-checkpoint entry for this partition; pass " +
				"the high watermark with -hw"
		}
		if !red {
			return ""
		}
		return fmt.Sprintf("the high watermark is %d, but the log ends at %d: the checkpoint "+
			"may be stale (by default it is written every 5 s), followers may lag, or the ISR "+
			"may be below min.insync.replicas",
			c.Have, c.Want)
	case cleaner.AskLag:
		if red {
			return fmt.Sprintf("a rolled segment is only %s old, and min.compaction.lag.ms is %s",
				since(c.Have), since(c.Want))
		}
		return "min.compaction.lag.ms is " + since(c.Want)
	case cleaner.AskDirty:
		if a.l.SizeInBytes() == 0 {
			return "the log is empty, so there is nothing to compact"
		}
		return fmt.Sprintf(pick("no rolled segment is ready for compaction: the first dirty "+
			"offset is %d and the first uncleanable offset is %d",
			"rolled segments from offset %d up to %d are dirty"), c.Have, c.Want)
	}
	return a.rest(c, red)
}

func (a *whyAnswer) rest(c *cleaner.Check, red bool) string {
	switch c.Question {
	case cleaner.AskCleaner:
		return "the log cleaner is disabled, so this broker compacts no topic"
	case cleaner.AskRecordSize:
		return fmt.Sprintf("a compressed record decompresses to %d bytes, but "+
			"max.decompressed.message.bytes is %d, so compaction fails and the broker marks "+
			"the partition uncleanable until it restarts", c.Have, c.Want)
	case cleaner.AskRatio:
		word := "above"
		if red {
			word = "but must exceed"
		} else if c.Have <= c.Want {
			word = "but max.compaction.lag.ms has passed, which overrides"
		}
		return fmt.Sprintf("the dirty ratio is %s, %s min.cleanable.dirty.ratio (%s)",
			percent(c.Have), word, percent(c.Want))
	case cleaner.AskHorizon:
		switch {
		case red:
			return fmt.Sprintf("%s tombstones or markers; the last expires in %s, and the "+
				"first compaction after that removes it, but expiry alone does not trigger one",
				batches(c.Want), since(c.Have))
		case c.Want == 0:
			return "no delete horizon is pending"
		case a.due(c):
			return fmt.Sprintf("%s expired tombstones or markers: the next compaction "+
				"removes them, but expiry alone does not trigger one", batches(c.Want))
		}
		return fmt.Sprintf("%s expired tombstones or markers", batches(c.Want))
	case cleaner.AskUncleanable:
		if c.Have >= 0 {
			return fmt.Sprintf("compaction fails on corrupt segment %d, and the broker then "+
				"marks the partition uncleanable", c.Have)
		}
		if a.choice.Eligible {
			return "if nothing happens after log.cleaner.backoff.ms (15 s by default), the " +
				"cleaner is busy or throttled, the partition is marked uncleanable (see " +
				"uncleanable-partitions-count), the cleaner thread has died (see " +
				"log-cleaner.log), or log.cleaner.enable is false"
		}
		return "no corruption that would stop the cleaner was found; check the " +
			"uncleanable-partitions-count metric for earlier failures"
	case cleaner.AskMap:
		if c.Answer == cleaner.Unknown {
			return fmt.Sprintf("there are %d dirty records and the offset map holds %d "+
				"keys, so compaction may need several passes", c.Have, c.Want)
		}
		return "all dirty records fit in the offset map"
	}
	return ""
}

// batches counts batches that hold something.
func batches(n int64) string {
	if n == 1 {
		return "1 batch holds"
	}
	return amount.Number(n) + " batches hold"
}

// change says what to do.
func change(c *cleaner.Change) string {
	switch c.Kind {
	case cleaner.SetConfig:
		if c.Key == "log.cleaner.enable" {
			return "set " + c.Setting() + " and restart the broker"
		}
		return "set " + c.Setting()
	case cleaner.WaitMs:
		return "wait " + since(c.Value)
	case cleaner.WriteBytes:
		return fmt.Sprintf("produce %s more and let the segment roll", sized(c.Value))
	case cleaner.WriteRecord:
		if c.Value == 0 {
			return "produce one record, since the segment is old enough to roll"
		}
		return "roll the segment by producing a record in " + since(c.Value) + " or later " +
			"(sooner with a lower segment.ms)"
	case cleaner.EndTransaction:
		return fmt.Sprintf("let producer %d finish its transaction. If "+
			"kafka-transactions.sh find-hanging lists it for this broker's --broker-id, "+
			"run highwater compare, then see highwater explain "+
			"abort-transaction; an abort discards the records and works only on the leader",
			c.Value)
	case cleaner.CatchUp:
		return "pass the current high watermark with -hw, and check the ISR if it is still behind"
	}
	return "back up the partition and locate the damage with highwater inspect. If " +
		"another replica is intact, follow the procedure that highwater explain rebuild-replica " +
		"prints. Do not delete the segment: that loses its records on this replica"
}
