package premise

import "strings"

// \b and \w know only Latin letters, so Russian words need these.
const (
	start  = `(^|\P{L})`
	end    = `(\P{L}|$)`
	ending = `\p{L}*`
)

const (
	not = `(\w*n['’]t|dont|doesnt|isnt|not|never|no longer)`
	// equals stands between a config and its value, in a file or in a sentence.
	equals = `["']?( ?[=:] ?| is | set to | is set to | )["']?`
	off    = `(off|disabled|unused|(turned|switched) off)\b`
	// filler is what Russian puts between a subject and what is said of it.
	filler = `((у нас|у меня|мы|я|здесь|тут|там|вообще|нигде|тоже|уже|точно|[ув] \p{L}+) ){0,3}`

	// supposed matches a statement that is only asked about, wished for or itself denied.
	supposed = start + `((if|whether|если|ли) ([^ ,.]+ ){0,3}|` +
		`(` + not + `|need|should|would|without|why is|why are|with (and|or)|vs|versus|` +
		`нуж\p{L}+|без|не) (\w+ )?|почему )` + mark

	transactions = `transactions?|транзакци` + ending
	compaction   = `compaction|compacted topics?|(компак(ци|таци|шн)|уплотнени)` + ending
	mirrors      = `mirror ?maker ?2?|mirror(ing|s)?|mm2|зеркал` + ending
	tiers        = `(tiered|remote) storage|tiering|` +
		`(многоуровнев|удал[её]нн)\p{L}+ хран` + ending
	autoCommit = `auto[ -]?commits?|автокоммит` + ending + `|автоматическ\p{L}+ коммит` + ending
	unclean    = `unclean( leader)? elections?|(нечист|грязн)\p{L}+ выбор` + ending +
		`( лидера)?|unclean-выбор` + ending
)

func anyOf(patterns ...string) string { return "(" + strings.Join(patterns, "|") + ")" }

// unused matches the ways to say that a setup goes without a subject.
func unused(subject string) string {
	subject = "(" + subject + ")"
	return anyOf(
		`(without|(with|us(e|es|ing)|run) no|`+not+` (us(e|ed|ing)|run(ning)?|enabled?|do)|`+
			`disabled|(turned|switched) off) ((any|a|the|kafka|log) )*`+subject,
		`no `+subject+` (is |are )?(used|in use|involved|enabled|configured)`,
		subject+` ?(is|are|was|were)? ?(`+not+` (used|in use|involved|enabled|configured)|`+off+`)`,
		`(без|не (использу|применя|пользу|включал)\p{L}*|(вы|от)ключ(ил|ен)\p{L}*) `+subject,
		subject+` `+filler+`(не (использу|пользу|применя|включ)\p{L}+|(вы|от)ключ(ен|ён|ил)\p{L}*)`)
}

// absent matches a bare "no", which may also complain that something does not happen.
func absent(subject string) string {
	subject = "(" + subject + ")"
	return anyOf(`(no|`+not+` have( any)?) `+subject+`( (here|at all|anywhere|either)|[,.;)]|$)`,
		`нет (никак\p{L}+ )?`+subject, subject+` `+filler+`нет`+end)
}

// denial is vetoed if the question names the subject again, for it is then about it after all.
func denial(key, stated, veto string) Rule {
	rule := statement(key, stated, veto)
	rule.Denies = true
	return rule
}

func statement(key, stated, veto string) Rule {
	return Rule{Key: key, Stated: start + `(even if |даже если )?` + anyOf(stated),
		Veto: supposed + "|" + start + anyOf(veto)}
}

func (r Rule) beside(words string) Rule {
	r.Beside = start + anyOf(words)
	return r
}

// Rules returns all rules. A premise may have several.
func Rules() []Rule { return append(denials(), statements()...) }

// denials say what the reader does not use, or what has not happened.
func denials() []Rule {
	const (
		keys = `keys?\b|tombstone|ключ(а|и|ей|у|ом|ам)?` + end
		gone = `los[est]|miss|disappear|vanish|gone|gaps?\b|too early|теря|потер|пропа[дл]|исчез`
	)
	return []Rule{
		denial("no-transactions", anyOf(unused(transactions), absent(transactions),
			`(non-?|`+not+` (a )?)transactional`, `не ?транзакционн`+ending),
			`transaction|транзакц|lso\b|with them|с ними|открыт`),
		denial("uncompacted", anyOf(unused(compaction), not+` a compacted( topic| one)?`,
			`(non-?|un)compacted`, `(that|which) (is|are) ?`+not+` compacted`,
			`не ?(компактн|compacted)`+ending), keys+`|compact|компак`),
		// "The topic is not compacted" is a complaint of its own, unless records go.
		denial("uncompacted", anyOf(absent(compaction), not+` compacted`,
			`не (компактится|компактируется|уплотняется)`), keys+`|compact|компак`).beside(gone),
		denial("no-mirror", anyOf(unused(mirrors), absent(mirrors),
			`(a single|only one|just one) (kafka )?cluster`,
			`(только|всего) один кластер|кластер `+filler+`(только |всего )?один`+end),
			`mirror|mm2|зеркал|(other|second|new) cluster|(друг|втор|нов)\p{L}+ кластер`),
		denial("no-tiers", anyOf(unused(tiers), absent(tiers)), tiers),
		denial("no-unclean", anyOf(unused(unclean), absent(unclean)), `unclean|нечист|грязн`),
		denial("no-restart", anyOf(
			`(nothing|no (producer|app\w*|service)) (was|has been|is) restarted`,
			not+` restart(ed)? (anything|(the|our|my) producers?)`,
			`producers? (was|were|has|have|did|is|are)? ?`+not+` (been )?restart(ed)?`,
			`(no|without( a| any)?) producer restarts?`,
			`(продюсер\p{L}*|ничего) `+filler+`не (перезапуска|рестарт)`+ending),
			`restart|redeploy|перезапус|рестарт`),
		denial("no-outage", anyOf(
			`(no|none of (the|our)) brokers? (has |have |was |were |ever )*`+
				`(failed|crashed|died|(went |gone |been )(down|offline))`,
			`(no|without( a| any)?) broker (failure|outage|crash)\w*`,
			`(ни один брокер|брокеры) `+filler+`не (падал|упал|отключал|выключал)`+ending),
			`down\b|offline|restart|reboot|power|перезапус|перезагру|питани`),
	}
}

// statements give a setting, in words or as a config. Their words still help the search.
func statements() []Rule {
	return []Rule{
		statement("idempotent", anyOf(
			`idempoten\w+ (is )?(already )?(enabled|on\b|(turned|switched) on)`,
			`idempoten\w+`+equals+`true`, `(enabled|with|use|using|turned on) idempoten[ct][ey]`,
			`(an|our|my) idempotent producer`, `producers? (is|are) idempotent`,
			`идемпотентность `+filler+`(продюсера )?включена`, `с идемпотентностью`,
			`включ(ил|[её]н)\p{L}* идемпотентност`, `идемпотентн\p{L}+ продюсер`,
			`продюсер\p{L}* `+filler+`идемпотентн`),
			`(without|disabl\w+|без) (idempoten|идемпотент)|(it|that) (off|disabled)|without it|`+
				`idempoten\w+`+equals+`(false|`+off+`)|без не[её]|(does|can|will) `+mark),
		statement("acks-all", `acks`+equals+`(all\b|-1)`,
			`acks`+equals+`[01]\b|(vs|or|and) [01]\b`),
		statement("no-auto-commit", anyOf(unused(autoCommit), absent(autoCommit),
			`auto.commit`+equals+`false`, `commit (\w+ ){0,2}manually`, `manual commits?`,
			`коммит\p{L}* (\p{L}+ )?вручную`, `ручн\p{L}+ коммит`), autoCommit),
		statement("uncompacted", `cleanup.policy`+equals+`delete`, `compact(\P{L}|ed|$)|компак`),
		statement("no-unclean", `unclean.leader.election.enable`+equals+`false`, `unclean`),
	}
}
