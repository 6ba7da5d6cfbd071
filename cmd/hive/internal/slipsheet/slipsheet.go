// Package slipsheet writes invitation slips as one HTML file that any browser prints on A4, without a station or a script.
//
// The file is in Chinese whatever the locale: villagers read it. It must look like the sheet of the admin's page
// (ui/src/pages/admin/slips/SlipPages.svelte).
package slipsheet

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/boombuler/barcode/qr"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	perPage = 8
	// quietZone is the white border that scanners need, in modules.
	quietZone = 4
)

//go:embed sheet.html
var layout string

// page is one side of paper. Each village begins a new one, so that its pages can be handed over uncut.
type page struct {
	Township, Village string
	Number, Of        int
	Slips             []api.Slip
}

// Write writes the sheet, and returns how many pages it has.
func Write(to io.Writer, made api.SlipsResponse) (int, error) {
	var pages []page
	for _, v := range made.Villages {
		chunks := slices.Collect(slices.Chunk(v.Slips, perPage))
		for k, slips := range chunks {
			pages = append(pages, page{v.Township, v.Name, k + 1, len(chunks), slips})
		}
	}
	t, err := template.New("sheet").Funcs(template.FuncMap{"code": draw}).Parse(layout)
	if err != nil {
		return 0, err
	}
	lastDay := time.Time(made.Until).Add(-time.Second).In(alerts.ChinaTime).Format("2006年1月2日")
	return len(pages), t.Execute(to, map[string]any{"County": made.County, "LastDay": lastDay, "Pages": pages})
}

// drawing is a QR code as an SVG path, in a square of Size modules.
type drawing struct {
	Size int
	Path string
}

func draw(link string) (drawing, error) {
	code, err := qr.Encode(link, qr.M, qr.Unicode)
	if err != nil {
		return drawing{}, err
	}
	size := code.Bounds().Dx()
	dark := func(x, y int) bool {
		red, _, _, _ := code.At(x, y).RGBA()
		return red == 0
	}
	var path strings.Builder
	for y := range size {
		for x := 0; x < size; x++ {
			from := x
			for x < size && dark(x, y) {
				x++
			}
			if x > from {
				fmt.Fprintf(&path, "M%d %dh%dv1H%dz", from+quietZone, y+quietZone, x-from, from+quietZone)
			}
		}
	}
	return drawing{size + 2*quietZone, path.String()}, nil
}
