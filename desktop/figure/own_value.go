package figure

import "highwater/viz/bare"

// ownValue is the value that the reader has set, as against one that a cue has left. Once a cue has
// replaced it, it is on offer until the reader takes it back or sets another.
type ownValue struct {
	isSet bool
	// past is the position of the move that has set it, up to which the picture does not have it.
	past float32
	// left is how the reader had left it when a cue came, or nil before that.
	left *leftValue
}

type leftValue struct {
	control  bare.Control
	position float32
	playing  bool
}

// chooses notes that the reader sets the control itself, whose value shows at any position.
func (p *Player) chooses() { p.ownValue = ownValue{isSet: true, past: -1} }

// dropOwnValue notes that the reader's action changes the value, without choosing one. What a cue
// has replaced stays on offer.
func (p *Player) dropOwnValue() {
	if !p.offersOwnValue() {
		p.ownValue = ownValue{}
	}
}

// keepOwnValue is called before a cue takes the figure from its reader.
func (p *Player) keepOwnValue() {
	if p.offersOwnValue() {
		return
	}
	p.ownValue.left = nil
	if p.ownValue.isSet && p.Position() > p.ownValue.past {
		p.ownValue.left = &leftValue{control: *p.Report.Control, position: p.Position(),
			playing: p.Report.Playing || p.resumes}
	}
}

func (p *Player) offersOwnValue() bool {
	left := p.ownValue.left
	return left != nil && !p.ShowsSteps() && !p.HasTry() && left.control.Choice != p.choice()
}

// ReplacedValue is the reader's value in words, while a cue has left the figure with another.
func (p *Player) ReplacedValue() string {
	if !p.offersOwnValue() {
		return ""
	}
	return p.ownValue.left.control.Value
}

// returnToOwnValue lets what was under way play on.
func (p *Player) returnToOwnValue() {
	left := p.ownValue.left
	p.act()
	p.ownValue.left = nil
	if left.playing {
		p.playWith(left.control.Choice, p.Report.Stops[int(left.position)].ID, "play", untilMove)
	} else {
		p.returnTo(left.control.Choice, left.position)
	}
}
