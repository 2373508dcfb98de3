package prose

import (
	"strings"

	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/font"
)

// Style is all that a layout depends on, besides its text.
type Style struct {
	Width, Px, Leading float32
	Bold               bool
}

// Text is a paragraph that has been broken into lines.
type Text struct {
	Pieces []Piece
	Height float32
	Plain  string // the words of all pieces
}

// Piece is the part of a span that stands on one line. Its box is as high as the line, and is
// measured from the paragraph's corner.
type Piece struct {
	article.Span
	Box draw.Box

	from int // its offset in Plain
	face font.Face
	px   float32
	// before and after are the room at its ends, for a term's glyph and its margins.
	before, after float32
}

// Sizes, in ems.
const (
	codeSize   = 0.9
	termMargin = 0.28
	glyphRoom  = 1.15
)

func isTerm(span article.Span) bool { return span.Link != nil && span.Link.Term != "" }

// Lay breaks spans into lines. It breaks at spaces, but not inside a term or before a dash, and
// anywhere in a word that is longer than a line.
func Lay(spans []article.Span, style Style) *Text {
	s := setter{Style: style}
	for i, span := range spans {
		piece := s.pieceOf(spans, i)
		for text := span.Text; text != ""; {
			end := len(text)
			if space := strings.IndexAny(text, " \n"); space >= 0 && !isTerm(span) {
				end = space + 1
			}
			piece.Text, text = text[:end], text[end:]
			s.word = append(s.word, piece)
			if strings.HasSuffix(piece.Text, "\n") {
				s.setWord()
				s.newLine()
			} else if strings.HasSuffix(piece.Text, " ") && !strings.HasPrefix(text, "—") {
				s.setWord()
			}
		}
	}
	s.setWord()
	return &Text{Pieces: s.pieces, Height: s.y + s.Leading, Plain: s.plain.String()}
}

type setter struct {
	Style
	pieces []Piece
	word   []Piece // what follows without a break
	plain  strings.Builder
	x, y   float32
}

func (s *setter) pieceOf(spans []article.Span, index int) Piece {
	span := spans[index]
	piece := Piece{Span: span, face: font.Sans, px: s.Px}
	if s.Bold || span.Emphasis || isTerm(span) {
		piece.face = piece.face.Bold()
	}
	if span.Code && !isTerm(span) {
		piece.face, piece.px = piece.face.Mono(), s.Px*codeSize
	}
	if isTerm(span) && (index == 0 || spans[index-1].Link != span.Link) {
		piece.before = s.Px * termMargin
		if glyphs[span.Link.Kind()] != nil {
			piece.before += s.Px * glyphRoom
		}
	}
	if isTerm(span) && (index == len(spans)-1 || spans[index+1].Link != span.Link) {
		piece.after = s.Px * termMargin
	}
	return piece
}

func (p *Piece) measure(text string) float32 {
	return p.before + font.Measure(p.face, p.px, strings.TrimSuffix(text, "\n")) + p.after
}

func (s *setter) newLine() { s.x, s.y = 0, s.y+s.Leading }

func (s *setter) setWord() {
	var width float32
	for i, piece := range s.word {
		if i == len(s.word)-1 {
			piece.Text = strings.TrimRight(piece.Text, " ")
		}
		width += piece.measure(piece.Text)
	}
	if s.x > 0 && s.x+width > s.Width {
		s.newLine()
	}
	for _, piece := range s.word {
		if width > s.Width {
			piece = s.setWhatFits(piece)
		}
		s.set(piece)
	}
	s.word = s.word[:0]
}

// setWhatFits fills lines with the beginning of a piece, and returns its rest.
func (s *setter) setWhatFits(piece Piece) Piece {
	text, start, used := piece.Text, 0, piece.measure("")
	for i, letter := range text {
		advance := font.Measure(piece.face, piece.px, string(letter))
		switch {
		case s.x+used+advance <= s.Width || letter == ' ':
		case i > start:
			piece.Text = text[start:i]
			s.set(piece)
			s.newLine()
			start, used, piece.before = i, piece.after, 0
		case s.x > 0:
			s.newLine()
		}
		used += advance
	}
	piece.Text = text[start:]
	return piece
}

// set adds a piece to the line, as a part of the one before it if their styles are the same.
func (s *setter) set(piece Piece) {
	piece.from = s.plain.Len()
	s.plain.WriteString(piece.Text)
	piece.Text = strings.TrimSuffix(piece.Text, "\n")
	piece.Box = draw.B(s.x, s.y, piece.measure(piece.Text), s.Leading)
	s.x = piece.Box.Right()
	if n := len(s.pieces); n > 0 && s.pieces[n-1].Box.Y == s.y && !isTerm(piece.Span) {
		last, style := &s.pieces[n-1], piece.Span
		style.Text = last.Text
		if style == last.Span {
			last.Text += piece.Text
			last.Box.W = last.measure(last.Text)
			s.x = last.Box.Right()
			return
		}
	}
	s.pieces = append(s.pieces, piece)
}
