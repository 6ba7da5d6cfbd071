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
	Show   mapShowCmd   `cmd:"" default:"withargs" help:"Show the current base map, and which stations have it. This is the default."`
	Import mapImportCmd `cmd:"" help:"Create the county's base map from zipped shapefiles, KML, GeoJSON, OpenStreetMap or PMTiles."`
	Remove mapRemoveCmd `cmd:"" help:"Stop using the current base map."`
}

func (mapCmd) Help() string {
	return `The base map is the background of every map on a screen: roads, water and houses. Travel times by road are computed
from it. It is one file of at most 512 MB, of which every station keeps a copy.

    hive map import county.osm.pbf --check
    hive map import 道路.zip 水系.kml 房屋.geojson --credit 永清县自然资源和规划局
    hive map

See /manual/territory for sources of map data.`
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
		fmt.Fprintln(to.out, say("还没有底图；用 hive map import 放一张。", "No base map is in force; hive map import adds one."))
		return nil
	}
	fmt.Fprintf(to.out, "%s (%s)\n", or(m.Title, say("没有名称", "without a title")), m.Credit)
	fmt.Fprint(to.out, say("第 %d 版，由 %s 于 %s 启用\n", "version %d, put in force by %s at %s\n", m.Version, m.By, formatTime(m.At)))
	kind := alerts.Text{Zh: map[alerts.MapType]string{alerts.VectorMap: "矢量图", alerts.RasterMap: "影像图"}[m.Type], En: string(m.Type)}
	fmt.Fprint(to.out, say("%s，%d 至 %d 级，%s，%.1f MB\n", "%s, zooms %d to %d, %s, %.1f MB\n", kind, m.MinZoom, m.MaxZoom, m.Datum, float64(m.Bytes)/1e6))
	var mesh api.MeshInfo
	if err := at.get(ctx, "/v1/mesh", &mesh); err != nil {
		fmt.Fprint(to.out, say("%d 个站点已有；hive login 之后可以列出来\n", "%d stations have it; after hive login this command lists them\n", m.Stations))
		return nil
	}
	var lack []string
	for _, s := range mesh.Members {
		if !s.Map {
			lack = append(lack, string(s.Station))
		}
	}
	fmt.Fprint(to.out, say("%d 个站点已有，共 %d 个\n", "%d of %d stations have it\n", len(mesh.Members)-len(lack), len(mesh.Members)))
	if len(lack) > 0 {
		slices.Sort(lack)
		fmt.Fprint(to.out, say("据 %s 所知还没有的：%s\n", "not yet, as far as %s knows: %s\n", mesh.Station, strings.Join(lack, ", ")))
	}
	return nil
}

type mapImportCmd struct {
	sessionFlags `embed:""`
	Title        string   `help:"The map's title."`
	Credit       string   `help:"The data's owner, shown on every screen. Required unless the files name it." placeholder:"WHO"`
	Datum        string   `enum:"auto,wgs84,gcj02,bd09" default:"auto" help:"The coordinates' datum: wgs84 (also CGCS2000), gcj02 (高德, 腾讯) or bd09 (百度). auto is wgs84 unless a file shows another."`
	Check        bool     `help:"Only show what the map contains and what importing it would remove."`
	Yes          bool     `help:"Do not ask at a terminal if there are warnings."`
	Files        []string `arg:"" name:"file" type:"existingfile" help:"One PMTiles file, or any number of zipped shapefiles, KML files, GeoJSON files and OpenStreetMap extracts. A file's name can indicate what it contains."`
}

func (c mapImportCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, mapTimeout)
	defer cancel()
	at, err := c.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	// Asked with an empty form first, since a station that lacks the route would break off a long upload without an answer.
	var p *api.Problem
	if err := at.postMap(ctx, "/v1/map/check", api.MapSettings{}, nil, nil); errors.As(err, &p) && (p.Status == http.StatusNotFound || p.Status == http.StatusMethodNotAllowed) {
		return c.withoutPreview(ctx, to, at)
	}
	var preview api.MapPreview
	if err := c.upload(ctx, at, "/v1/map/check", &preview); err != nil {
		return err
	}
	printImported(to, preview.Imported)
	for _, w := range preview.Warnings {
		fmt.Fprintln(to.out, say("注意：%s", "warning: %s", w))
	}
	if goOn, err := c.agreed(to, preview); err != nil || !goOn {
		fmt.Fprintln(to.out, say("底图没有改动。", "Nothing was changed."))
		return err
	}
	var t api.Submitted
	if err := at.do(ctx, http.MethodPost, "/v1/map/confirm", api.ConfirmMapRequest{Confirm: preview.Confirm}, &t); err != nil {
		return err
	}
	return printInForce(to, t)
}

// agreed reports whether the previewed map is to be put in force. Scripts are not asked.
func (c mapImportCmd) agreed(to console, preview api.MapPreview) (bool, error) {
	prompt := newPrompter(to)
	if c.Check || c.Yes || len(preview.Warnings) == 0 || !prompt.interactive {
		return !c.Check, nil
	}
	return prompt.confirm(say("仍然启用这张图吗？", "Put it in force all the same?"))
}

// withoutPreview imports at a station of an older version.
func (c mapImportCmd) withoutPreview(ctx context.Context, to console, at *remote) error {
	if c.Check {
		return alerts.Mistakef("这个站点的程序太旧，不能预览底图。请先升级它", "this station runs an older version, which cannot preview a map; upgrade it first")
	}
	var a mapResponse
	if err := c.upload(ctx, at, "/v1/map", &a); err != nil {
		return err
	}
	printImported(to, a.Imported)
	return printInForce(to, a.Submitted)
}

func (c mapImportCmd) upload(ctx context.Context, at *remote, route string, answer any) error {
	var files []mapFile
	for _, path := range c.Files {
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		defer f.Close()
		files = append(files, mapFile{filepath.Base(path), f})
	}
	as := api.MapSettings{Title: c.Title, Credit: c.Credit}
	if c.Datum != "auto" {
		as.Datum = alerts.Datum(c.Datum)
	}
	err := at.postMap(ctx, route, as, files, answer)
	if p := (*api.Problem)(nil); errors.As(err, &p) && p.Code == "credit_needed" {
		return alerts.Mistakef("还没有写明数据是谁的，多数数据的许可都要求写在图上。请加上 --credit，如 --credit 永清县自然资源和规划局",
			"the map's data has no owner, and licences require one on every map; add --credit '© OpenStreetMap contributors', or the land bureau's name")
	}
	return err
}

func printImported(to console, i *basemap.Imported) {
	if i == nil {
		return
	}
	var counts []string
	for _, layer := range slices.Sorted(maps.Keys(i.Layers)) {
		counts = append(counts, say("%s %d", "%s %d", basemap.LayerName(layer), i.Layers[layer]))
	}
	fmt.Fprintln(to.out, say("图上共有 %d 个图形：%s", "%d features are on the map: %s", i.Features, strings.Join(counts, say("、", ", "))))
	if i.Plain > 0 {
		fmt.Fprintln(to.out, say("%d 个图形从属性和文件名都看不出是什么，只画成普通的线和面",
			"drawn as plain lines and areas: %d, whose properties and file name do not tell what they are", i.Plain))
	}
	if i.Unbuilt > 0 {
		fmt.Fprintln(to.out, say("%d 条规划、在建或废弃的路没有画，也不用来算路程", "roads left out: %d, which are planned, being built or given up", i.Unbuilt))
	}
	if i.LeftOut > 0 {
		fmt.Fprintln(to.out, say("%d 个图形没有画：不是地名的点，或形状有误", "left out: %d, which are points without a name, or have no valid shape", i.LeftOut))
	}
}

func printInForce(to console, t api.Submitted) error {
	if !t.Kept.Recorded {
		return notRecorded(alerts.Text{Zh: "底图", En: "map"})
	}
	fmt.Fprintln(to.out, say("已启用，是县记录的第 %d 条。各站点正在取图，用 hive map 可以查看。",
		"In force, on the record as entry %d. Stations fetch it now; hive map shows which have it.", t.Kept.Index))
	return nil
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
	fmt.Fprintln(to.out, say("写入县记录后底图即停用。", "The base map is removed once that is recorded."))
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

// sendMap puts a map in force without a preview, and waits until it is recorded, for recordTimeout at most.
func (c *remote) sendMap(ctx context.Context, title, credit string, datum alerts.Datum, files []mapFile) (a mapResponse, err error) {
	err = c.postMap(ctx, "/v1/map", api.MapSettings{Title: title, Credit: credit, Datum: datum}, files, &a)
	return a, err
}

// postMap streams a map's files to a route.
func (c *remote) postMap(ctx context.Context, route string, as api.MapSettings, files []mapFile, answer any) error {
	body, into := io.Pipe()
	form := multipart.NewWriter(into)
	go func() { into.CloseWithError(writeMap(form, as, files)) }()
	defer body.Close() // ends writeMap if the station responds before it has everything
	return c.explain(c.client().Post(ctx, route, client.Upload{ContentType: form.FormDataContentType(), Content: body}, answer))
}

func writeMap(form *multipart.Writer, as api.MapSettings, files []mapFile) error {
	for _, field := range [][2]string{{"id", uuid.NewString()}, {"title", as.Title}, {"credit", as.Credit}, {"datum", string(as.Datum)}} {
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
