package proofread

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/world"
)

// unused is a rule by which a command accepts some arguments, and does not act on them. Such
// commands are not refused, because released files contain them.
type unused struct {
	verbs   []string
	keys    string
	applies func(w *world.World, l line.Line) bool
	reason  Text
}

var unusedArguments = []unused{
	{[]string{"cluster"}, "seed", func(w *world.World, l line.Line) bool {
		return len(w.Clusters) > 0 && uint64(l.Number("seed", 0)) != w.Seed
	}, Text{"All clusters have the seed of the first.", "У всех кластеров `seed` от первого."}},
	{[]string{"cluster"}, "latency", func(w *world.World, l line.Line) bool {
		latency, _ := api.ParseSpan(l.Value("latency")) // the line has been checked
		return len(w.Clusters) > 0 && latency != w.Net.Latency
	}, Text{"All messages have the latency of the first cluster.",
		"Задержка у всех сообщений такая, как в первом кластере."}},
	{[]string{"produce", "send"}, "every", func(_ *world.World, l line.Line) bool {
		records, _ := l.Get("records")
		return l.Number("count", 1) == 1 && !has(l, "for") && len(records.Vals) < 2
	}, Text{"The command sends one record.", "Команда отправляет одну запись."}},
	{[]string{"produce", "send"}, "first", func(_ *world.World, l line.Line) bool {
		return !numbering.MatchString(l.Value("key")+" "+l.Value("value")) &&
			!has(l, "fill") && !has(l, "customers")
	}, Text{"No key or value has a `%d`.", "Ни в ключе, ни в значении нет `%d`."}},
	{[]string{"txn"}, "of",
		func(_ *world.World, l line.Line) bool { return l.Value("call") != "offsets" },
		Text{"Only `offsets` takes a consumer.", "Консьюмер нужен только вызову `offsets`."}},
	{[]string{"lookup"}, "time", given("offset"),
		Text{"It looks for the offset.", "Поиск идёт по offset."}},
	{[]string{"elect"}, "count", func(_ *world.World, l line.Line) bool {
		return has(l, "to") || l.Value("type") != "next"
	}, Text{"Only `next` without `to` is repeated.", "Повторяется только `next` без `to`."}},
	{[]string{"traffic"}, "every keys hot partition steady peak for customers names", given("stop"),
		Text{"It stops all of this traffic.", "Команда останавливает весь этот трафик."}},
	{[]string{"traffic"}, "names", func(_ *world.World, l line.Line) bool {
		return l.Number("keys", 1) == 0 && l.Number("hot", 0) == 0 && !has(l, "stop")
	}, Text{"The records have no keys.", "У записей нет ключей."}},
	{[]string{"consumer"}, "enable.auto.commit", func(_ *world.World, l line.Line) bool {
		return has(l, "commit") && l.Value("enable.auto.commit") != "false"
	}, Text{"`commit` replaces automatic commits.", "`commit` заменяет автоматические коммиты."}},
	{[]string{"processing-time"}, "on",
		func(_ *world.World, l line.Line) bool { return !has(l, "whole-group") },
		Text{"The consumer stays in its cluster.", "Консьюмер остаётся в своём кластере."}},
	{[]string{"restart"}, "on",
		func(w *world.World, l line.Line) bool { return w.Maker(l.Value("client")) != nil },
		Text{"MirrorMaker keeps its clusters.", "MirrorMaker работает с теми же кластерами."}},
	{[]string{"raw"}, "seq txn", given("marker"),
		Text{"A marker's header is fixed.", "Заголовок маркера задан заранее."}},
	{[]string{"bandwidth"}, "size scale",
		func(_ *world.World, l line.Line) bool { return l.Number("bytes", 0) == 0 },
		Text{"The link has no limit.", "У канала нет ограничения."}},
	{[]string{"mirror"}, "from on", turnsMirror,
		Text{"A mirror keeps its direction. The way back needs a mirror with another name.",
			"Направление зеркала не меняется. Для обратного пути нужно зеркало с другим именем."}},
	{[]string{"mirror"}, "topics", func(_ *world.World, l line.Line) bool {
		return slices.Contains([]string{"connect", "delete"}, l.Value("action"))
	}, Text{"This action applies to the whole mirror.",
		"Это действие относится ко всему зеркалу."}},
	{[]string{"show"}, "subject",
		func(_ *world.World, l line.Line) bool { return shows(l, "world wire traffic") },
		Text{"This view cannot be narrowed.", "Этот вывод нельзя сузить."}},
	{[]string{"show"}, "broker", showsOtherThan(replicaViews + " configs"),
		Text{"This view is not about one broker.", "Этот вывод не относится к одному брокеру."}},
	{[]string{"show"}, "broker", func(w *world.World, l line.Line) bool {
		return shows(l, "configs") && line.IsNode(l.Value("subject")) &&
			w.TopicIndex(l.Value("subject")) < 0
	}, Text{"It describes one broker.", "Команда описывает одного брокера."}},
	{[]string{"show"}, "partition", showsOtherThan(replicaViews + " configs"),
		Text{"This view is not about one partition.", "Этот вывод не относится к одной партиции."}},
	{[]string{"show"}, "from to", showsOtherThan("batches records"),
		Text{"`from` and `to` apply only to `batches` and `records`.",
			"`from` и `to` действуют только в `batches` и `records`."}},
	{[]string{"show"}, "all", showsOtherThan("configs"),
		Text{"That word is for `configs`.", "Это слово действует только в `configs`."}},
}

func has(l line.Line, key string) bool {
	_, ok := l.Get(key)
	return ok
}

func given(key string) func(*world.World, line.Line) bool {
	return func(_ *world.World, l line.Line) bool { return has(l, key) }
}

// turnsMirror reports whether a command names other clusters than those of its mirror.
func turnsMirror(w *world.World, l line.Line) bool {
	for i := range w.Clusters {
		if m := w.Clusters[i].Image().Mirror(l.Value("mirror")); m != nil {
			source, home := int64(m.At()+1), int64(i+1)
			return l.Number("on", home) != home ||
				l.Value("action") != "connect" && l.Number("from", source) != source
		}
	}
	return false
}

// asTyped prints an argument as a person would type it. A positional argument is printed without
// its key.
func asTyped(verb string, a line.Arg) string {
	v, _ := line.Find(verb) // the line has been checked
	if slices.ContainsFunc(v.Args, func(s line.Spec) bool { return s.Place && s.Name == a.Key }) {
		return a.Text()
	}
	return strings.TrimSpace(line.Line{Args: []line.Arg{a}}.String())
}

// Ignored names the arguments of a command that will have no effect in a world.
func Ignored(w *world.World, l line.Line) (text Text) {
	for _, rule := range unusedArguments {
		if !slices.Contains(rule.verbs, l.Verb) {
			continue
		}
		var ignored []string
		for key := range strings.FieldsSeq(rule.keys) {
			isSource := key == "from" && l.Value("action") == "connect"
			if a, ok := l.Get(key); ok && !isSource && rule.applies(w, l) {
				ignored = append(ignored, asTyped(l.Verb, a))
			}
		}
		if ignored != nil {
			text = text.And(say("This command ignores %s.", "Эта команда не учитывает %s.",
				quoted(strings.Join(ignored, " "))).And(rule.reason))
		}
	}
	return text
}
