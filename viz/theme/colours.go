package theme

import "highwater/viz/draw"

// The tints of keys are hues that people with any kind of colour vision tell apart, lightened (or
// darkened) for the fill; the edge is the same hue, moved away from its fill until words in it can
// be read. Blue, pink and yellow belong to the book's customers, and no other tint comes near them.

var light = Theme{
	Name:   "light",
	Paper:  draw.Hex(0xFBF7EC),
	Panel:  draw.Hex(0xF5EEDC),
	Card:   draw.Hex(0xFFFDF6),
	Line:   draw.Hex(0xCDBFA3),
	Wood:   draw.Hex(0x7A6446),
	Ink:    draw.Hex(0x2E2619),
	Mute:   draw.Hex(0x6B5C44),
	Pale:   draw.Hex(0xFFFDF6),
	Hatch:  draw.RGBA{R: 0x2E, G: 0x26, B: 0x19, A: 56},
	Shade:  draw.RGBA{R: 0x2E, G: 0x26, B: 0x19, A: 46},
	Focus:  draw.Hex(0x176462),
	Live:   Pair{draw.Hex(0xC9E4C5), draw.Hex(0x3B6440)},
	Gone:   Pair{draw.Hex(0xE8C9C0), draw.Hex(0x8F3D1D)},
	Flight: Pair{draw.Hex(0xD5EAE6), draw.Hex(0x176462)},
	Wait:   Pair{draw.Hex(0xFCE6CF), draw.Hex(0x8F520A)},
	State:  Pair{draw.Hex(0xE3DAF0), draw.Hex(0x6A4B98)},
	Plain:  Pair{draw.Hex(0xECE4D2), draw.Hex(0x6B5C44)},
	keys: [8]Pair{
		{draw.Hex(0xB3D1F0), draw.Hex(0x104F96)}, // blue
		{draw.Hex(0xFCD2E7), draw.Hex(0x862C66)}, // pink
		{draw.Hex(0xF8EA98), draw.Hex(0x665A00)}, // yellow
		{draw.Hex(0xA0DAD5), draw.Hex(0x095657)}, // teal
		{draw.Hex(0xD3DBA0), draw.Hex(0x4B5510)}, // moss
		{draw.Hex(0xD3C2A8), draw.Hex(0x55401E)}, // brown
		{draw.Hex(0xCBBEF2), draw.Hex(0x43279E)}, // indigo
		{draw.Hex(0xEEECE5), draw.Hex(0x37322B)}, // grey
	},
}

var dark = Theme{
	Name: "dark", Dark: true,
	Paper:  draw.Hex(0x1E1B16),
	Panel:  draw.Hex(0x25211A),
	Card:   draw.Hex(0x2A261F),
	Line:   draw.Hex(0x4A4335),
	Wood:   draw.Hex(0xB3A58C),
	Ink:    draw.Hex(0xF3EBDD),
	Mute:   draw.Hex(0xB3A58C),
	Pale:   draw.Hex(0x1E1B16),
	Hatch:  draw.RGBA{R: 0xF3, G: 0xEB, B: 0xDD, A: 51},
	Shade:  draw.RGBA{R: 0x00, G: 0x00, B: 0x00, A: 128},
	Focus:  draw.Hex(0x84CBC4),
	Live:   Pair{draw.Hex(0x2F4A31), draw.Hex(0x8FCF94)},
	Gone:   Pair{draw.Hex(0x4E2A1E), draw.Hex(0xF0936B)},
	Flight: Pair{draw.Hex(0x1F3B39), draw.Hex(0x84CBC4)},
	Wait:   Pair{draw.Hex(0x48321A), draw.Hex(0xEDAE62)},
	State:  Pair{draw.Hex(0x352B45), draw.Hex(0xC3ABE6)},
	Plain:  Pair{draw.Hex(0x3A342A), draw.Hex(0xC9BCA4)},
	keys: [8]Pair{
		{draw.Hex(0x1E3859), draw.Hex(0x8DBBF5)}, // blue
		{draw.Hex(0x5D3556), draw.Hex(0xF0A6D2)}, // pink
		{draw.Hex(0x524A14), draw.Hex(0xF0E442)}, // yellow
		{draw.Hex(0x0A3D43), draw.Hex(0x6FD6CC)}, // teal
		{draw.Hex(0x333C18), draw.Hex(0xB4C672)}, // moss
		{draw.Hex(0x46351F), draw.Hex(0xCDAE80)}, // brown
		{draw.Hex(0x352566), draw.Hex(0xB9A3FF)}, // indigo
		{draw.Hex(0x3D3831), draw.Hex(0xEDE6DA)}, // grey
	},
}

var high = Theme{
	Name: "high", High: true,
	Paper:  draw.Hex(0xFFFFFF),
	Panel:  draw.Hex(0xFFFFFF),
	Card:   draw.Hex(0xFFFFFF),
	Line:   draw.Hex(0x000000),
	Wood:   draw.Hex(0x000000),
	Ink:    draw.Hex(0x000000),
	Mute:   draw.Hex(0x303030),
	Pale:   draw.Hex(0xFFFFFF),
	Hatch:  draw.RGBA{R: 0x00, G: 0x00, B: 0x00, A: 64},
	Shade:  draw.RGBA{R: 0x00, G: 0x00, B: 0x00, A: 0},
	Focus:  draw.Hex(0x0000C0),
	Live:   Pair{draw.Hex(0xFFFFFF), draw.Hex(0x0B5318)},
	Gone:   Pair{draw.Hex(0xFFFFFF), draw.Hex(0x8A1C00)},
	Flight: Pair{draw.Hex(0xFFFFFF), draw.Hex(0x004D4D)},
	Wait:   Pair{draw.Hex(0xFFFFFF), draw.Hex(0x6B4200)},
	State:  Pair{draw.Hex(0xFFFFFF), draw.Hex(0x4B2A85)},
	Plain:  Pair{draw.Hex(0xFFFFFF), draw.Hex(0x303030)},
	keys: [8]Pair{
		{draw.Hex(0xFFFFFF), draw.Hex(0x104F96)}, // blue
		{draw.Hex(0xFFFFFF), draw.Hex(0x862C66)}, // pink
		{draw.Hex(0xFFFFFF), draw.Hex(0x5E5800)}, // yellow
		{draw.Hex(0xFFFFFF), draw.Hex(0x095657)}, // teal
		{draw.Hex(0xFFFFFF), draw.Hex(0x314C10)}, // moss
		{draw.Hex(0xFFFFFF), draw.Hex(0x43300F)}, // brown
		{draw.Hex(0xFFFFFF), draw.Hex(0x43279E)}, // indigo
		{draw.Hex(0xFFFFFF), draw.Hex(0x5A554E)}, // grey
	},
}

var night = Theme{
	Name: "night", Dark: true, High: true,
	Paper:  draw.Hex(0x000000),
	Panel:  draw.Hex(0x000000),
	Card:   draw.Hex(0x000000),
	Line:   draw.Hex(0xFFFFFF),
	Wood:   draw.Hex(0xFFFFFF),
	Ink:    draw.Hex(0xFFFFFF),
	Mute:   draw.Hex(0xD8D8D8),
	Pale:   draw.Hex(0x000000),
	Hatch:  draw.RGBA{R: 0xFF, G: 0xFF, B: 0xFF, A: 64},
	Shade:  draw.RGBA{R: 0x00, G: 0x00, B: 0x00, A: 0},
	Focus:  draw.Hex(0xFFFF00),
	Live:   Pair{draw.Hex(0x000000), draw.Hex(0x8CF09A)},
	Gone:   Pair{draw.Hex(0x000000), draw.Hex(0xFFA98A)},
	Flight: Pair{draw.Hex(0x000000), draw.Hex(0x8FE3DC)},
	Wait:   Pair{draw.Hex(0x000000), draw.Hex(0xFFCB6B)},
	State:  Pair{draw.Hex(0x000000), draw.Hex(0xD9C2FF)},
	Plain:  Pair{draw.Hex(0x000000), draw.Hex(0xD8D8D8)},
	keys: [8]Pair{
		{draw.Hex(0x000000), draw.Hex(0x62A4F0)}, // blue
		{draw.Hex(0x000000), draw.Hex(0xED8FC8)}, // pink
		{draw.Hex(0x000000), draw.Hex(0xF0E442)}, // yellow
		{draw.Hex(0x000000), draw.Hex(0x3FCAB4)}, // teal
		{draw.Hex(0x000000), draw.Hex(0x93A84E)}, // moss
		{draw.Hex(0x000000), draw.Hex(0xC08C5B)}, // brown
		{draw.Hex(0x000000), draw.Hex(0xAC8AFF)}, // indigo
		{draw.Hex(0x000000), draw.Hex(0xE4DED0)}, // grey
	},
}
