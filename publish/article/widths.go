package article

// The widths of the stills, in points.
const (
	wideWidth   = 720
	narrowWidth = 360
	// With Options.RoomyGames, these replace wideWidth. All have the board beside the picture.
	gameWidth, lowLevelWidth, broadGameWidth = 780, 910, 1040
)

// layout is a width in which a figure is drawn and recorded, and the windows that get it.
type layout struct {
	width float32
	media string
}

// layouts are in the order of a <picture>, which takes the first source that matches.
// web/css/games.css has the same queries.
func (f *Figure) layouts(o Options) []layout {
	if o.RoomyGames && f.hasCards {
		list := []layout{{width: narrowWidth, media: "(max-width: 639px)"},
			{width: broadGameWidth, media: "(min-width: 1000px)"}}
		if f.isLevel {
			list = append(list,
				layout{width: lowLevelWidth, media: "(min-width: 720px) and (max-height: 500px)"})
		}
		return append(list, layout{width: gameWidth})
	}
	if f.standsInRow() {
		return []layout{{width: narrowWidth}}
	}
	return []layout{{width: narrowWidth, media: "(max-width: 520px)"}, {width: wideWidth}}
}

func (l layout) mediaIn(theme string) string {
	const dark = "(prefers-color-scheme: dark)"
	switch {
	case theme != "dark":
		return l.media
	case l.media == "":
		return dark
	}
	return l.media + " and " + dark
}
