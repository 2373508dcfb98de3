package inspector

import (
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
	"highwater/ops/survey"
)

// Directory is a partition as a broker has it on its disk.
type Directory struct {
	Name string
	// Path tells copies of one partition apart, as far as it is known.
	Path  string
	Files []inspect.File
	// Beside are the checkpoint files of the log directory, by name, as far as they are there.
	Beside map[string]string
}

// Copy is a directory that lies open, with what is known of it.
type Copy struct {
	Name, Path string
	Files      []inspect.File
	Map        *survey.Map
	Beside     survey.Beside
	// Report is there when all has been read, Stopped says that the reader has ended that.
	Report  *inspect.Report
	Stopped bool

	dir      logdir.Dir
	snapshot *logdir.Snapshot
	// readErr and parseErr say why a checkpoint file is not used.
	readErr, parseErr error
	// checkpoints are the texts that came with the files.
	checkpoints map[string]string
	// absent are the partitions that the checkpoints list without a directory.
	absent []string
	// saved are the topic's settings as `audit -o` saved them.
	saved []byte
	// keyless is the offset of a record without a key, or -1.
	keyless int64
}

// Match lays two copies of a partition beside each other.
type Match struct {
	// Report is nil while nobody has asked, Fault says why there is none.
	Report *compare.Report
	Fault  string
	// Chosen is the difference that is looked at, -1 without one.
	Chosen int
	// At is the offset that Columns were read for.
	At      int64
	Columns []survey.Column
	// tints number the keys by their first appearance, for their colours.
	tints map[string]int
	// group compares all replicas, and sides are the two that Report describes.
	group *compare.Group
	sides [2]int
}

func newCopy(x *Directory) (*Copy, error) {
	c := &Copy{Name: x.Name, Path: x.Path, Files: logdir.WithoutSettings(x.Files),
		Map: survey.New(x.Files)}
	if len(c.Map.Segments) == 0 {
		return nil, logdir.ErrNoSegments
	}
	c.Beside, c.parseErr = survey.ReadBeside(x.Name, x.Beside)
	c.checkpoints = x.Beside
	c.keyless = logdir.Keyless(c.Files)
	var err error
	c.saved, err = logdir.SavedSettings(x.Files)
	return c, err
}

// surroundings returns what the parent directory and the saved settings say about a replica.
func (c *Copy) surroundings() (o inspect.Options, absent []string) {
	o.Config, o.LogStart = log.DefaultConfig(), max(c.Beside.Start, 0)
	// Invalid saved settings are reported when the topic is selected.
	if r, err := kafkaconfig.Resolve(kafkaconfig.Request{Saved: c.saved}); err == nil {
		o.Config = r.Config
	}
	if c.snapshot == nil {
		o.Checkpoints = logdir.ParseCheckpoints(c.Name, c.checkpoints)
	} else {
		var checker logdir.Checker
		o = checker.Surround(c.snapshot, o)
		absent = checker.Absent([]logdir.Dir{c.dir})
	}
	o.Partial = o.Partial || len(c.Files) == 1 && len(o.Checkpoints) == 0
	return o, absent
}

func (d *Desk) addCopy(c *Copy) {
	s := &d.scene
	if c.parseErr != nil {
		s.Note = plain(c.parseErr.Error())
	} else if c.readErr != nil {
		s.Note = d.describe(c.readErr)
	}
	s.Copies = append(s.Copies, c)
}

// turn looks into one of the copies.
func (d *Desk) turn(i int) {
	s := &d.scene
	if s.Copy == s.Copies[i] {
		return
	}
	s.Copy, s.Page, s.Batch = s.Copies[i], nil, nil
	s.Look = Look{Segment: -1, Light: nothing()}
	d.selectTopic()
	s.Care.Pass.Name, s.Care.Pass.Beside = s.Name, s.Copy.Beside
	s.Care.forget()
}

// compare asks whether readers get the same from both copies.
func (d *Desk) compare() {
	s := &d.scene
	if len(s.Copies) < 2 || s.Match.Report != nil || s.Match.Fault != "" {
		return
	}
	copies := s.Copies
	if x, y := otherTopic(copies); x != y {
		s.Match.Fault = s.say("same.two-topics", "a", plain(x), "b", plain(y))
		return
	}
	options := s.Care.compareOptions()
	d.beginWith(func(j *job) {
		c := comparison{desk: d, job: j, options: options, shown: copies}
		c.run()
	})
}

// compareOptions tells the comparison what the user has said about cleanup.policy.
func (c *Care) compareOptions() compare.Options {
	compact := c.Pass.Config.Compact
	return compare.Options{Uncompacted: !compact && c.policyGiven(),
		Compacted: compact && c.policyGiven(),
		Tiered:    c.Pass.Config.RemoteStorage}
}

// match performs the verbs that concern two copies.
func (d *Desk) match(verb, rest string) (known bool, err error) {
	s := &d.scene
	var i int
	var offset int64
	switch verb {
	case "copy":
		if _, err = fmt.Sscan(rest, &i); err == nil && (i < 0 || i >= len(s.Copies)) {
			err = fmt.Errorf("replica %d is not open", i)
		}
		if err == nil {
			d.turn(i)
			s.Care.Tab = State
		}
	case "pair":
		err = d.selectPair(rest)
	case "differ":
		if _, err = fmt.Sscan(rest, &i); err == nil {
			d.differ(i)
		}
	case "offset":
		if _, err = fmt.Sscan(rest, &offset); err == nil {
			d.near(offset)
		}
	case "cell":
		if _, err = fmt.Sscan(rest, &i, &offset); err == nil {
			err = d.cell(i, offset)
		}
	default:
		return false, nil
	}
	return true, err
}

// differ looks at one of the differences.
func (d *Desk) differ(i int) {
	m := &d.scene.Match
	if m.Report == nil || len(m.Report.Found) == 0 {
		return
	}
	m.Chosen = min(max(i, 0), len(m.Report.Found)-1)
	d.scene.Look.Words = 0
	d.near(m.Report.Found[m.Chosen].Offset)
}

// What is read around an offset: how many columns, and how many of them stand before it.
const (
	columnsMax = 24
	columnsOff = 2
	backMost   = 2048
)

// near reads what both copies hold around an offset.
func (d *Desk) near(offset int64) {
	s := &d.scene
	m := &s.Match
	if m.Report == nil {
		return
	}
	ends := m.Report.Sides
	m.At = min(max(offset, m.Report.From), max(ends[0].End, ends[1].End, 1)-1)
	for back := int64(columnsOff); ; back *= 8 { // the cleaner may have left wide gaps
		from := max(m.At-back, m.Report.From)
		m.Columns = survey.Columns(s.Copies[m.sides[0]].Map, s.Copies[m.sides[1]].Map, from,
			int(back)+columnsMax)
		before := 0
		for before < len(m.Columns) && m.Columns[before].Offset < m.At {
			before++
		}
		if before >= columnsOff || from == m.Report.From || back >= backMost {
			m.Columns = m.Columns[max(before-columnsOff, 0):]
			m.Columns = m.Columns[:min(len(m.Columns), columnsMax)]
			m.tint()
			return
		}
	}
}

// tint gives the keys of the columns their colours.
func (m *Match) tint() {
	if m.tints == nil || len(m.tints) > tintsMax {
		m.tints = map[string]int{}
	}
	for _, c := range m.Columns {
		for _, x := range c.Cells {
			if x == nil || x.Key == nil || x.Batch.Control() {
				continue
			}
			if _, known := m.tints[string(x.Key)]; !known {
				m.tints[string(x.Key)] = len(m.tints)
			}
		}
	}
}

// tintsMax is how many keys keep their colours.
const tintsMax = 10_000

// along goes on by some offsets that hold something.
func (d *Desk) along(n int) {
	m := &d.scene.Match
	i := slices.IndexFunc(m.Columns, func(c survey.Column) bool { return c.Offset >= m.At })
	if i >= 0 && i+n >= 0 {
		d.near(m.Columns[min(i+n, len(m.Columns)-1)].Offset)
		return
	}
	d.near(m.At + int64(n))
}

// cell opens the batch of a record in one of the copies.
func (d *Desk) cell(i int, offset int64) error {
	for _, c := range d.scene.Match.Columns {
		if c.Offset != offset || i < 0 || i > 1 || c.Cells[i] == nil {
			continue
		}
		x := c.Cells[i]
		d.turn(d.scene.Match.sides[i])
		d.open(x.Segment, x.Batch.Position)
		if err := d.batch(x.Batch.Position); err != nil {
			return err
		}
		d.scene.Look.Light = Light{x.Record, -1}
		return nil
	}
	return fmt.Errorf("replica %d has no record at offset %d", i, offset)
}
