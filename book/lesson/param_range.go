package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/quantity"
)

// takeRange reads unit= and range= of a parameter. Without range=, the listed values span it.
func (p *Param) takeRange(ln line.Line) (err error) {
	unit, text := quantity.Unit(ln.Value("unit")), ln.Value("range")
	if unit == "" {
		if text != "" {
			return errors.New("range= needs unit=")
		}
		return nil
	}
	var ticks []int64
	for _, value := range append(slices.Clip(p.Values), p.Default) {
		n, ok := unit.Parse(value)
		if !ok {
			return fmt.Errorf("%.40q is not a value in the unit %s", value, unit)
		}
		ticks = append(ticks, n)
	}
	ticks = ticks[:len(p.Values)]
	if len(ticks) < 2 || !slices.IsSorted(ticks) || len(slices.Compact(ticks)) < len(p.Values) {
		return errors.New("unit= needs two values= or more, in ascending order")
	}
	p.Range = quantity.Range{Unit: unit, Low: max(ticks[0], 0), High: ticks[len(ticks)-1]}
	if text != "" {
		p.Range, err = unit.ParseRange(text)
	}
	switch {
	case err != nil:
	case p.Range.Low < 0:
		err = errors.New("a range cannot begin below 0; list a value such as -1 in values=")
	case unit == quantity.Time && p.Range.High > api.SpanMax.MS():
		err = fmt.Errorf("a range of time can end at %s at most", api.SpanMax)
	}
	return err
}

// Read returns a value of the parameter as commands and links spell it. One with a unit accepts any
// value of its range, as people write it.
func (p *Param) Read(text string) (string, error) {
	unit := p.Range.Unit
	switch {
	case p.offers(text):
		return text, nil
	case len(p.Values) == 0:
		return "", &line.Error{Key: line.ErrVariantOnly, Got: p.Name}
	case unit == "":
		return "", &line.Error{Key: line.ErrChoice, Got: clip(text),
			Want: p.Name + "=" + strings.Join(p.Values, "|"), Hint: line.Nearest(text, p.Values)}
	}
	if n, ok := unit.Parse(text); ok {
		for _, listed := range p.Values {
			if p.Number(listed) == n {
				return listed, nil
			}
		}
	}
	n, err := p.Range.Read(p.Name, text)
	return unit.Text(n), err
}

// Number is a value of a parameter with a unit, in milliseconds, bytes or items.
func (p *Param) Number(value string) int64 {
	n, _ := p.Range.Unit.Parse(value) // Read, takeRange or takeVariant has checked it
	return n
}

// checkNumber requires that a text is a value in the parameter's unit, if it has one.
func (p *Param) checkNumber(text string) error {
	if _, ok := p.Range.Unit.Parse(text); p.Range.Unit != "" && !ok {
		return fmt.Errorf("%s=%.40s: expected a value in the unit %s", p.Name, text, p.Range.Unit)
	}
	return nil
}

// compare orders two values of a parameter; without a unit, as texts.
func (p *Param) compare(a, b string) int {
	if p.Range.Unit == "" {
		return strings.Compare(a, b)
	}
	return cmp.Compare(p.Number(a), p.Number(b))
}

// Spelled returns settings with each value as Read spells it. Those that it refuses stay as they
// are, for Settings to report.
func (l *Lesson) Spelled(own []Setting) []Setting {
	own = slices.Clone(own)
	for i, s := range own {
		if p := l.param(s.Name); p != nil {
			if value, err := l.readValue(p, s.Value); err == nil {
				own[i].Value = value
			}
		}
	}
	return own
}

// listedAs returns the listed value that is the same time or size as a text, for a parameter that
// declares no unit. If there is none, it returns the text.
func (l *Lesson) listedAs(p *Param, text string) string {
	if p.Range.Unit != "" || p.offers(text) {
		return text
	}
	configUnit := l.configUnit(p)
	for _, listed := range p.Values {
		unit := configUnit
		if _, isNumber := quantity.Count.Parse(listed); !isNumber {
			unit = quantity.Time
		}
		wanted, isQuantity := unit.Parse(text)
		if n, ok := unit.Parse(listed); ok && isQuantity && n == wanted {
			return listed
		}
	}
	return text
}

// configUnit is that of a Kafka config whose value is a parameter, or else quantity.Count.
func (l *Lesson) configUnit(p *Param) quantity.Unit {
	for i := range l.Blocks {
		for word := range strings.FieldsSeq(l.Blocks[i].Text) {
			config, isSet := strings.CutSuffix(word, "=$"+p.Name)
			if unit := quantity.OfConfig(config); isSet && unit != quantity.Count {
				return unit
			}
		}
	}
	return quantity.Count
}
