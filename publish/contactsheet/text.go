package contactsheet

import (
	"fmt"
	"strings"

	"highwater/text/i18n"
)

// Listing writes the sheet for a terminal, with the blocks of each scene of each variant.
func (s Sheet) Listing(texts *i18n.Texts, lang i18n.Lang) string {
	var b strings.Builder
	say := func(key string) string { return texts.Say(lang, "sheet."+key) }
	fmt.Fprintf(&b, "%-26s %s\n", s.Lesson, s.Title)
	if s.Claim != "" {
		fmt.Fprintf(&b, "    %s\n", s.Claim)
	}
	fmt.Fprintf(&b, "\n%s\n\n%s\n", say("reading"), say("naming"))
	if len(s.Contradicts) > 0 {
		fmt.Fprintf(&b, "\n%s\n", say("contradicts"))
	}
	for _, c := range s.Contradicts {
		fmt.Fprintf(&b, "  %s\n", texts.Say(lang, "sheet.claim", "said", c.Said, "truth", c.Truth))
	}
	if len(s.Params) > 0 {
		fmt.Fprintf(&b, "\n%s\n", say("params"))
	}
	for _, p := range s.Params {
		fmt.Fprintf(&b, "  %-14s %s: %s; %s %s", p.Name, p.Title, strings.Join(p.Values, ", "),
			say("default"), p.Default)
		if p.Range != "" {
			fmt.Fprintf(&b, "; %s %s", say("range"), p.Range)
		}
		b.WriteString("\n")
	}
	for _, v := range s.Variants {
		heading := say("stops")
		if s.IsMachine {
			heading = say("machine")
		}
		if v.ID != "" {
			heading = fmt.Sprintf("%s %s: %s %s", say("variant"), v.ID, v.Title, bracketed(v.Set))
		}
		fmt.Fprintf(&b, "\n%s\n", strings.TrimSpace(heading))
		for _, rule := range v.Weakened {
			fmt.Fprintf(&b, "  %s: %s\n", say("weakened"), texts.Say(lang, rule))
		}
		for _, name := range v.Ignores {
			fmt.Fprintf(&b, "  %s %s\n", say("ignores"), name)
		}
		for _, scene := range v.Scenes {
			if !s.IsMachine {
				scene.list(&b, say)
			}
			for _, row := range scene.Rows {
				row.list(&b, texts.Say(lang, row.Label))
			}
			if scene.Block != "" {
				fmt.Fprintf(&b, "\n%s\n", scene.Block)
			}
		}
	}
	return b.String()
}

func (s Scene) list(b *strings.Builder, say func(key string) string) {
	row := func(format, name, text, mark string) {
		written := fmt.Sprintf(format, name, text, bracketed(mark))
		b.WriteString(strings.TrimRight(written, " :") + "\n")
	}
	if s.Name != "" {
		row("\n%s: %s %s", say("scene")+" "+s.Name, s.Claim, "")
	}
	for _, stop := range s.Stops {
		mark := ""
		if !stop.InStory {
			mark = say("aside")
		}
		row("  %-14s %s %s", stop.ID, stop.Line, mark)
	}
}

func (r Row) list(b *strings.Builder, label string) {
	var items []string
	for _, item := range r.Items {
		items = append(items, strings.TrimSpace(item.Name+" "+bracketed(item.Words)))
	}
	fmt.Fprintf(b, "  %s: %s\n", strings.TrimSpace(label+" "+r.Of), strings.Join(items, ", "))
}

func bracketed(text string) string {
	if text == "" {
		return ""
	}
	return "[" + text + "]"
}
