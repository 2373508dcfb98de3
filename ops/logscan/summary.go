package logscan

import (
	"slices"
	"strings"
	"sync"

	"highwater/ops/pasted"
)

// The fields of a summary.
const (
	fieldDetail = "detail"
	fieldProven = "proven"
	fieldLikely = "likely"
	fieldWeight = "weight"
	fieldGaveUp = "gave-up"
)

var sharedKinds = sync.OnceValue(pasted.Kinds)

// Summary is KIND[,FIELD:NAME...]: what selects a finding's text, causes and advice. It has only
// names from the catalog and no text of the log, so a link may hold it.
func (f *Finding) Summary() string {
	fields := []string{f.Key}
	for _, detail := range f.Details() {
		fields = append(fields, fieldDetail+":"+detail)
	}
	for _, cause := range f.proven {
		fields = append(fields, fieldProven+":"+cause)
	}
	if len(f.proven) == 0 && f.ranked[0] != f.Causes[0] {
		fields = append(fields, fieldLikely+":"+f.ranked[0])
	}
	if f.Weight != f.Kind.Weight {
		fields = append(fields, fieldWeight+":"+f.Weight.String())
	}
	if f.gaveUp {
		fields = append(fields, fieldGaveUp)
	}
	return strings.Join(fields, ",")
}

// ParseSummary reverses Summary. ok is false if a name is unknown, or is not one of that kind.
func ParseSummary(summary string) (f *Finding, ok bool) {
	fields := strings.Split(summary, ",")
	kinds := sharedKinds()
	i := slices.IndexFunc(kinds, func(k pasted.Kind) bool { return k.Key == fields[0] })
	if i < 0 {
		return nil, false
	}
	f = &Finding{}
	f.setKind(&kinds[i])
	fields = fields[1:]
	// Details come first: they decide the causes and the weight that the other fields adjust.
	for len(fields) > 0 {
		detail, isDetail := strings.CutPrefix(fields[0], fieldDetail+":")
		if !isDetail {
			break
		}
		fitted := f.WithDetail(detail)
		if fitted == f.Kind {
			return nil, false
		}
		f.setKind(fitted)
		fields = fields[1:]
	}
	for _, field := range fields {
		if !f.readField(field) {
			return nil, false
		}
	}
	return f, true
}

func (f *Finding) setKind(k *pasted.Kind) {
	f.Kind = k
	f.Weight = k.Weight
	f.ranked = k.Causes
}

// readField reports whether the field applies to the finding's kind. It need not change anything:
// the catalog may have reordered the causes, or raised the weight, since a link was saved.
func (f *Finding) readField(field string) bool {
	name, value, _ := strings.Cut(field, ":")
	cause := slices.Index(f.Causes, value)
	switch {
	case name == fieldProven && cause >= 0 && !slices.Contains(f.proven, value):
		f.proven = append(f.proven, value)
	case name == fieldLikely && cause >= 0:
		f.ranked = slices.Concat([]string{value}, f.Causes[:cause], f.Causes[cause+1:])
	case name == fieldWeight:
		return f.raiseWeight(value)
	case field == fieldGaveUp:
		f.gaveUp = true
	default:
		return false
	}
	return true
}

// raiseWeight reports whether name is a weight that a log can raise a finding to.
func (f *Finding) raiseWeight(name string) bool {
	for weight := pasted.Passing; weight <= pasted.Loss; weight++ {
		if weight.String() == name {
			f.Weight = max(f.Weight, weight)
			return true
		}
	}
	return false
}
