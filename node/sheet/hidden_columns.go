package sheet

import "slices"

// hiddenColumns says by index which columns of a worksheet are not shown.
type hiddenColumns [maxColumns]bool

// preferVisible drops a hidden column where a visible one stands for the same. Any other is read, because clerks also hide
// ids and statuses to print a list. Both get a note.
func (c *collector) preferVisible(g *grid, h head, body []rawRow) {
	for k, hidden := range h.headings {
		if !g.hiddenColumns[k] || hidden.column.Name == "" {
			continue
		}
		all := h.indexes(hidden.column.Name)
		visible := slices.IndexFunc(all, func(at int) bool { return !g.hiddenColumns[at] && h.headings[at].person == hidden.person })
		if visible < 0 {
			c.note("工作表“%s”的 %s 列“%s”是隐藏的，仍然读取了。不要的话，请删掉这一列",
				"sheet %q: column %s, %q, is hidden and was read all the same; delete it if it no longer applies", shown(g.name), column(k), hidden.text)
			continue
		}
		c.note("工作表“%s”的 %s 列“%s”是隐藏的，未读取，以看得见的“%s”为准",
			"sheet %q: column %s, %q, is hidden and was not read; the visible %q counts", shown(g.name), column(k), hidden.text, h.headings[all[visible]].text)
		h.headings[k] = heading{}
		for _, row := range body {
			if k < len(row.cells) {
				row.cells[k] = ""
			}
		}
	}
}
