package app

import (
	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/app/stepper"
	"highwater/viz/parts/fateview"
	"highwater/viz/parts/stepview"
	"highwater/viz/words/answer"
	"highwater/viz/words/turns"
)

// opensOnTable reports whether the table of fates is the home of the steps, and not a sheet in
// them.
func (s *snapshot) opensOnTable() bool {
	return !s.figure.IsBare() &&
		(s.run().Lesson.History != nil || s.onSandbox() && s.runsHistories())
}

// useTable performs those forms of steps that concern the table of fates, and reports whether the
// line was one.
func (s *Session) useTable(l line.Line, firstRow int) (isDone bool, err error) {
	shows := l.Value("action") == string(stepview.Records)
	if !shows && l.Value("record") == "" {
		return false, nil
	}
	if shows && s.opensOnTable() && !s.steps.IsTable() {
		err = s.openSteps(stepper.AtTable, "")
	} else if s.steps == nil {
		err = s.needSteps()
	}
	switch {
	case err != nil:
	case l.Value("record") != "":
		err = s.followRow(int(l.Number("record", 0)))
	case l.Value("to") != "" || s.steps.IsTable():
		s.steps.ShowRows(firstRow)
	default:
		s.steps.Toggle(stepview.Records)
	}
	return true, err
}

// followRow follows the record of a row, counted from 1. Number 0 returns to the first question.
func (s *Session) followRow(n int) error {
	var name string
	if n > 0 {
		name = s.steps.Root().Fates().NameOfRow(n)
		if name == "" {
			return s.refuse("steps.no-record")
		}
	}
	isFromTable := s.steps.IsTable()
	if err := s.openSteps(stepper.Start, name); err != nil {
		return err
	}
	s.steps.FromTable = isFromTable
	return nil
}

// AnswerOf is that of a whole run, and differences say where it would go otherwise in Kafka.
func AnswerOf(texts *i18n.Texts, lang i18n.Lang,
	played *lesson.Run) (findings []answer.Finding, differences []fateview.Note) {
	table := turns.ReadFates(texts, player.RunOf(played),
		turns.Range{First: 1, Last: played.Timeline.Len(), IsWhole: true}, nil)
	return table.Answer(lang), table.Differences(lang)
}
