package answer

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/fates"
	"highwater/viz/words/incident"
)

// Finding is one thing that a run has come to, in a short and a long form.
type Finding struct {
	// Harm is the ID of the measure that counts it, if one does.
	Harm string
	// Tone is Bad for a harm to records, Warn for an error or a flow that has stopped, and else
	// Plain.
	Tone fateview.Tone
	// Short is a phrase of a few words. Without is that for another run which lacks the finding.
	Short, Without string
	// Text says what has happened, and Cause why, if the run has recorded that.
	Text, Cause string
	// Rule is the part of the Cause that holds of its setting in any run.
	Rule string
	// Reason is the key of the cause, and Config the setting that it names. Either may be empty.
	Reason, Config string
	// Damage has its records, if the audit lists them.
	Damage []world.Damage
	// GoesOn says that it is not over. IsRemark says that it only explains a run without harm.
	GoesOn, IsRemark bool
	// IsRoutine marks a remark on a setting that every run applies, or on what has decided nothing.
	IsRoutine bool

	// topic and client are those that it is about, if any.
	topic, client string
	value         string // of its setting, as it was in force
	count         int64  // of its records, if a measure counts them
}

// Note is its long form.
func (f *Finding) Note() fateview.Note {
	return fateview.Note{Text: f.Text, Detail: f.Cause, Tone: f.Tone}
}

// Run is what an answer is made from. A Table with only its World gives the findings that need no
// replay, which a running cluster can afford at every frame.
type Run struct {
	fates.Words
	// Timeline lets a run without harm say what its own lines have decided, up to step Last.
	Timeline *trace.Timeline
	Last     int
	// Cast and Before narrow it to one scene, which begins in that world.
	Cast   subject.Cast
	Before *world.World
}

// OfWorld is a Run without a replay.
func OfWorld(texts *i18n.Texts, lang i18n.Lang, w *world.World) Run {
	return Run{Words: fates.Words{Table: &fate.Table{World: w}, Texts: texts, Lang: lang}}
}

func (r Run) say(key string, args ...any) string { return r.Texts.Say(r.Lang, key, args...) }

func (r Run) incident() incident.Words {
	return incident.Words{Texts: r.Texts, Lang: r.Lang, World: r.World}
}

// Findings is the answer.
func (r Run) Findings() []Finding { return r.findings(r.World.Outcome()) }

func (r Run) findings(o world.Outcome) []Finding {
	sections := r.Sections(func(row *fate.Row) bool {
		return r.Cast.Topics.Allows(r.TopicName(row.Partition.Topic))
	})
	list := slices.DeleteFunc(slices.Concat(r.damage(), r.losses(&o, sections),
		r.ofRecords(sections), r.betweenClusters(&o), r.backlogs(&o), r.failures(&o), r.waits(&o)),
		r.isOffStage)
	list = append(list, r.offline(list, sections)...)
	sorting.Stable(list, func(a, b Finding) int { return rank(&a, &o) - rank(&b, &o) })
	if r.Timeline != nil && !slices.ContainsFunc(list, IsHarm) {
		list = r.withRemarks(list, sections)
	}
	for i := range list {
		f := &list[i]
		f.Short = cmp.Or(f.Short, strings.TrimSuffix(f.Text, "."))
		if f.Without == "" && f.Harm != "" {
			f.Without = r.say("outcome." + f.Harm + "-none")
		}
	}
	return list
}

// IsHarm reports whether something has gone wrong, or still waits.
func IsHarm(f Finding) bool { return f.Tone != fateview.Plain }

// ByTone orders the findings of two moments: harms to records, then warnings, then the rest.
func ByTone(a, b Finding) int {
	tones := []fateview.Tone{fateview.Bad, fateview.Warn, fateview.Plain}
	return slices.Index(tones, a.Tone) - slices.Index(tones, b.Tone)
}

func (r Run) isOffStage(f Finding) bool {
	m := r.World.Member(f.client)
	isOnStage := f.client == "" || r.Cast.Clients.Allows(f.client) ||
		m != nil && r.Cast.Clients.Allows(m.Group) ||
		slices.ContainsFunc(r.World.Members, func(m world.Member) bool {
			return m.Group == f.client && r.Cast.Clients.Allows(m.Name)
		})
	return !isOnStage || f.topic != "" && !r.Cast.Topics.Allows(f.topic)
}

// recordHarms are the measures that count harmed records, the gravest first. Stranded records may
// yet arrive, so only a greater number of them outweighs skipped ones.
func recordHarms(o *world.Outcome) []string {
	unseen := []string{"skipped", "stranded"}
	if o.Stranded > o.Skipped+o.Unread {
		slices.Reverse(unseen)
	}
	return slices.Concat([]string{"lost", "deleted", "resurrected"}, unseen,
		[]string{"dropped", "duplicated", "reordered"})
}

// rank is the one order of gravity: harm to records, what still goes on, errors, and the rest.
func rank(f *Finding, o *world.Outcome) int {
	harms := recordHarms(o)
	if i := slices.Index(harms, f.Harm); i >= 0 {
		return i
	}
	return len(harms) + slices.Index([]bool{f.Tone == fateview.Bad, f.GoesOn,
		f.Tone == fateview.Warn, true}, true)
}

// since is when the scene begins.
func (r Run) since() api.Time {
	if r.Before == nil {
		return 0
	}
	return r.Before.Now
}

// earlier is the outcome with which the scene begins.
func (r Run) earlier() world.Outcome {
	if r.Before == nil {
		return world.Outcome{}
	}
	return r.Before.Outcome()
}

func (r Run) topicOf(partitions []api.TP) string {
	for _, tp := range partitions {
		if name := r.TopicName(tp.Topic); r.Cast.Topics.Allows(name) {
			return name
		}
	}
	if len(partitions) == 0 {
		return ""
	}
	return r.TopicName(partitions[0].Topic)
}

// sentences joins those that are not empty.
func sentences(list ...string) string {
	return strings.Join(slices.DeleteFunc(list, func(s string) bool { return s == "" }), " ")
}
