package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap"
	"hivemesh/node/client"
)

// mapTimeout is how long sending and importing a map may take: 512 MB over an office's link of 4 Mbit/s.
const mapTimeout = 30 * time.Minute

type mapCmd struct {
	Show   mapShowCmd   `cmd:"" default:"withargs" help:"Show which base map is in force, and which stations have it (what 'hive map' alone does)."`
	Import mapImportCmd `cmd:"" help:"Import a PMTiles file, or GeoJSON files, as the county's base map."`
	Remove mapRemoveCmd `cmd:"" help:"Remove the base map; every station deletes it."`
}

func (mapCmd) Help() string {
	return `The base map is the background of every map on a screen: roads, water and houses. Travel times by road are computed
from it. It is one file of at most 512 MB, of which every station keeps a copy.

    hive map import county.pmtiles
    hive map import 道路.geojson 水系.geojson 房屋.geojson --credit 永清县自然资源和规划局
    hive map

The manual's page "Base map" lists sources.`
}

type mapShowCmd struct {
	endpointFlags `embed:""`
	jsonFlag
}

func (c mapShowCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.open()
	if err != nil {
		return err
	}
	if c.JSON {
		return c.printAnswer(ctx, to, at, "/v1/map")
	}
	var now api.MapInForce
	if err := at.get(ctx, "/v1/map", &now); err != nil {
		return at.noAnswer("base map", err)
	}
	m := now.Map
	if m == nil {
		fmt.Fprintln(to.out, "No base map is in force; hive map import adds one.")
		return nil
	}
	fmt.Fprintf(to.out, "%s (%s)\n", or(m.Title, "without a title"), m.Credit)
	fmt.Fprintf(to.out, "version %d, put in force by %s at %s\n", m.Version, m.By, time.Time(m.At).In(alerts.ChinaTime).Format(time.DateTime))
	fmt.Fprintf(to.out, "%s, zooms %d to %d, %s, %.1f MB\n", m.Type, m.MinZoom, m.MaxZoom, m.Datum, float64(m.Bytes)/1e6)
	var mesh api.MeshInfo
	if err := at.get(ctx, "/v1/mesh", &mesh); err != nil {
		fmt.Fprintf(to.out, "%d stations have it; after hive login this command lists them\n", m.Stations)
		return nil
	}
	var lack []string
	for _, s := range mesh.Members {
		if !s.Map {
			lack = append(lack, string(s.Station))
		}
	}
	fmt.Fprintf(to.out, "%d of %d stations have it\n", len(mesh.Members)-len(lack), len(mesh.Members))
	if len(lack) > 0 {
		slices.Sort(lack)
		fmt.Fprintf(to.out, "not yet, as far as %s knows: %s\n", mesh.Station, strings.Join(lack, ", "))
	}
	return nil
}

type mapImportCmd struct {
	sessionFlags `embed:""`
	Title        string   `help:"The map's title."`
	Credit       string   `help:"The data's owner, shown on every screen. Required unless a PMTiles file names it." placeholder:"WHO"`
	Datum        string   `enum:"wgs84,gcj02,bd09" default:"wgs84" help:"The coordinates' datum: wgs84 (also CGCS2000), gcj02 (高德, 腾讯) or bd09 (百度)."`
	Files        []string `arg:"" name:"file" type:"existingfile" help:"One PMTiles file, or GeoJSON files; a file's name may tell what it holds."`
}

func (c mapImportCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, mapTimeout)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	var files []mapFile
	for _, path := range c.Files {
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		defer f.Close()
		files = append(files, mapFile{filepath.Base(path), f})
	}
	a, err := at.sendMap(ctx, c.Title, c.Credit, alerts.Datum(c.Datum), files)
	if p := (*api.Problem)(nil); errors.As(err, &p) && p.Code == "credit_needed" {
		return errors.New("the map's data has no owner; licences require one on every map: --credit '© OpenStreetMap contributors', or the land bureau's name")
	}
	if err != nil {
		return err
	}
	if i := a.Imported; i != nil {
		fmt.Fprintf(to.out, "%d features are on the map: %s\n", i.Features, formatCounts(i.Layers))
		if i.Plain > 0 {
			fmt.Fprintf(to.out, "drawn as plain lines and areas: %d, whose properties and file name do not tell what they are\n", i.Plain)
		}
		if i.LeftOut > 0 {
			fmt.Fprintf(to.out, "left out: %d, which are points without a name, or have no valid shape\n", i.LeftOut)
		}
	}
	if !a.Kept.Recorded {
		return fmt.Errorf("not recorded within %s: the home cell may have no leader in reach. The map is kept and takes effect once it is recorded", recordTimeout)
	}
	fmt.Fprintf(to.out, "In force, on the record as entry %d. Stations fetch it now; hive map shows which have it.\n", a.Kept.Index)
	return nil
}

func formatCounts(layers map[string]int) string {
	var out []string
	for _, name := range slices.Sorted(maps.Keys(layers)) {
		out = append(out, fmt.Sprintf("%s %d", name, layers[name]))
	}
	return strings.Join(out, ", ")
}

type mapRemoveCmd struct {
	sessionFlags `embed:""`
}

func (c mapRemoveCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	var t api.Submitted
	if err := at.do(ctx, http.MethodDelete, "/v1/map", nil, &t); err != nil {
		return err
	}
	fmt.Fprintln(to.out, "The base map is removed once that is recorded; every station then deletes it.")
	return nil
}

// mapFile is one file of a map; its name may say what it holds.
type mapFile struct {
	name    string
	content io.Reader
}

// mapResponse is a station's response to an import.
type mapResponse struct {
	api.Submitted
	Imported *basemap.Imported
}

// sendMap uploads a map and waits until it is recorded, for recordTimeout at most. The files are streamed.
func (c *remote) sendMap(ctx context.Context, title, credit string, datum alerts.Datum, files []mapFile) (a mapResponse, err error) {
	body, into := io.Pipe()
	form := multipart.NewWriter(into)
	go func() { into.CloseWithError(writeMap(form, title, credit, datum, files)) }()
	defer body.Close() // ends writeMap if the station responds before it has everything
	err = c.client().Post(ctx, "/v1/map", client.Upload{ContentType: form.FormDataContentType(), Content: body}, &a)
	return a, explainConnection(err)
}

func writeMap(form *multipart.Writer, title, credit string, datum alerts.Datum, files []mapFile) error {
	for _, field := range [][2]string{{"id", uuid.NewString()}, {"title", title}, {"credit", credit}, {"datum", string(datum)}} {
		if err := form.WriteField(field[0], field[1]); err != nil {
			return err
		}
	}
	for _, f := range files {
		part, err := form.CreateFormFile("file", f.name)
		if err != nil {
			return err
		}
		if _, err := io.Copy(part, f.content); err != nil {
			return err
		}
	}
	return form.Close()
}
