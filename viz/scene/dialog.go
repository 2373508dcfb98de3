package scene

import (
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// dialog writes the list of lessons or of keys, or the link of the moment.
func (c panel) dialog(d *view.Dialog) {
	const nameWidth = 120
	c.Beside(sayOf(d.Close), func() { c.Paragraph(d.Title, c.lead.Bold()) })
	c.Paragraph(d.Text, c.Body)
	data := c.T.Data(theme.Small)
	c.Paragraph(column.Verbatim(d.Data), data)
	for i, item := range d.Items {
		row := c.Inset(0, 0, func() { c.buttons(item) })
		if row.H -= column.Gap; i == d.At {
			row.W = min(row.W, c.ButtonWidth(item.Label))
			c.At(draw.UI, func() { c.Rect(row.Inset(-2), draw.Edge(c.T.Focus, 2).Round(16)) })
		}
	}
	for _, r := range d.Rows {
		write(c.Kit, draw.B(c.X, c.Y, nameWidth, theme.Leading(c.Body.Px)), r.Name, data.Bold())
		c.Inset(nameWidth, 0, func() { c.Paragraph(r.Value, c.Body) })
	}
}
