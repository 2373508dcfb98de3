package drill

import (
	"fmt"

	"highwater/core/api"
	"highwater/explain/forecast"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

const (
	// peakRecords is how many simulated records make up a peak, at most.
	peakRecords = 200
	// steadyTime is how much is simulated of a peak that the link keeps up with.
	steadyTime = 2 * api.Second
	// fastestRate is the most records a second that background traffic can send.
	fastestRate = 100
	// uncertainRecords is one simulated record at each end of the lag.
	uncertainRecords = 2
)

// Estimate is what a failure at the end of one peak would cost, if the copy was level before it.
type Estimate struct {
	workload Workload
	// Records are real ones, and Time is the age of the oldest. Each has the error of scaling.
	Records, RecordsError int64
	Time, TimeError       api.Span
}

// Estimate plays the peak in the simulator, at a finer scale than the drill's.
func (w Workload) Estimate() (Estimate, error) {
	peakRate := divideUp(w.value(Rate)*w.value(Peak), percent)
	length := w.span(PeakLength)
	if peakRate*w.value(RecordSize) <= w.value(Bandwidth) {
		length = min(length, steadyTime)
	}
	// One simulated record stands for scale real ones. The scale must be large enough both to fit
	// the peak into peakRecords records, and to keep the simulated rate within fastestRate.
	scaleForCount := divideUp(peakRate*length.MS(), peakRecords*secondMS)
	scaleForRate := divideUp(peakRate, fastestRate)
	scale := max(scaleForCount, scaleForRate)
	every := w.interval(scale, w.value(Peak))
	commands := append(w.sites(1), w.startCopying(standardCast, siteA), "wait 5s", w.linkFor(scale),
		"traffic shop orders every="+every.String(), "wait "+length.String())
	run := &sim.Run{W: world.New()}
	for _, text := range commands {
		c, err := line.ParseCommand(text)
		if err == nil {
			_, err = sim.Do(run, c)
		}
		for more := err == nil; more; err = run.Err {
			_, more = sim.Next(run)
		}
		if err != nil {
			return Estimate{}, fmt.Errorf("%s: %w", text, err)
		}
	}
	risk := run.W.AtRisk(0)
	return Estimate{workload: w, Records: risk.Records * scale, Time: risk.Span,
		RecordsError: uncertainRecords * scale, TimeError: every}, nil
}

// linkFor returns the bandwidth command that makes one simulated record occupy the link for as long
// as the scale real records that it stands for.
//
// The command cannot take the real numbers, because the scale of a long peak exceeds the range of
// scale=. Only the time per record matters, so the command describes a link that carries one byte
// per unit of time, and gives that time as the record's size. The unit is a microsecond, or a
// millisecond for times of a minute or more. For example:
//
//	50 records of 1000 bytes at 1 MB/s take 50 ms:   bandwidth 1000000 size=50000
//	120,000 such records take 2 minutes:             bandwidth 1000 size=120000
func (w Workload) linkFor(scale int64) string {
	link := world.Link{Bandwidth: max(w.value(Bandwidth), w.leastBandwidth(scale)),
		RecordBytes: w.value(RecordSize), Scale: scale}
	unit := api.Microsecond
	if link.PerRecord() >= api.Minute {
		unit = api.Millisecond
	}
	return fmt.Sprintf("bandwidth %d size=%d", api.Second/unit, link.PerRecord()/unit)
}

// Verdict tells the cost, and compares it with the target.
func (e Estimate) Verdict() forecast.Text {
	w, key := e.workload, "drill.rpo-close"
	switch target := w.span(RPO); {
	case w.spareBytes() < 0:
		key = "drill.rpo-never"
	case e.Time-e.TimeError > target:
		key = "drill.rpo-missed"
	case e.Time+e.TimeError <= target:
		key = "drill.rpo-met"
	}
	return forecast.Say("drill.estimate", "n", twoDigits(e.Records), "time", roundedMS(e.Time),
		"verdict", forecast.Say(key, "rpo", w.value(RPO)))
}

// spareBytes is the bandwidth that the usual traffic leaves.
func (w Workload) spareBytes() int64 {
	return w.value(Bandwidth) - w.value(Rate)*w.value(RecordSize)
}

// Notes say why, how exactly, and under which assumptions.
func (e Estimate) Notes() []forecast.Text {
	w := e.workload
	usual := w.value(Rate) * w.value(RecordSize)
	notes := []forecast.Text{
		forecast.Say("drill.load", "usual", divideUp(usual*percent, w.value(Bandwidth)),
			"peak", divideUp(usual*w.value(Peak), w.value(Bandwidth))),
		forecast.Say("drill.precision", "n", e.RecordsError, "time", roundedMS(e.TimeError)),
		w.moveNote(),
		forecast.Say("drill.assumed"),
	}
	if !w.UsesMaker() {
		notes = append(notes, forecast.Say("drill.unreleased"))
	}
	return notes
}

// twoDigits rounds to two significant digits.
func twoDigits(n int64) int64 {
	unit := int64(1)
	for n/unit >= 100 {
		unit *= 10
	}
	return (n + unit/2) / unit * unit
}

// roundedMS has two digits of a short time, and the whole seconds of a long one.
func roundedMS(s api.Span) int64 {
	if s < 10*api.Second {
		return twoDigits(s.MS())
	}
	return (s.MS() + secondMS/2) / secondMS * secondMS
}
