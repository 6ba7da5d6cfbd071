package main

import (
	"encoding/hex"
	"go/ast"
	"go/parser"
	"go/token"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"hivemesh/configs"
)

// limitSources names, for each row of the manual's table of limits, a folder and the declarations there that hold its
// figures, in their order. The test reads them from the source, so that none needs to be exported.
var limitSources = map[string]string{
	"informants of a street who are asked first":    "alerts maxStreetInformants",
	"a note or message":                             "alerts maxWords",
	"a reason, the name of a place":                 "alerts maxLine",
	"evidence in one step":                          "alerts maxEvidence",
	"departments that one incident is referred to":  "alerts maxReferrals",
	"requests to reopen one incident":               "alerts MaxReopenRequests",
	"a move of an alarm that keeps its refusals":    "alerts movedFrom",
	"taking back a slip":                            "alerts UndoFor",
	"a check-in timer":                              "alerts minCheckIn MaxCheckIn",
	"receipt numbers tried at a kiosk":              "node/web/internal/session lookupRate",
	"wrong PINs for one report":                     "node/web pinRate",
	"reports opened by PIN in one visit to a kiosk": "node/web/internal/session maxUnlocked",
	"a photo or voice message as sent":              "node/web maxPhotoBody",
	"pixels of a photo":                             "cluster/media maxPixels maxLength",
	"memory to decode a photo":                      "cluster/media maxDecoded",
	"a photo as kept":                               "cluster/media MaxSide MaxPhoto",
	"a voice message":                               "cluster/media MaxVoice",
	"photos and voice messages at one station":      "cluster/media MaxStore",
	"writing or checking a backup":                  "node/internal/fleet/backup bytesPerSecond",
	"daily backups that are kept":                   "node/internal/host/config DefaultKeep MinKeep",
	"an upload that no event names":                 "cluster/media MaxUnreferenced",
	"a confirmed step of the time":                  "cluster/internal/clock maxLeap",
	"a post without a time server":                  "node/internal/fleet/health timeServerWait",

	"messages between a reporter and those who work on his report": "alerts MaxMessages",
	"public answers and the photo after an alarm ends":             "alerts keepDescriptions",
	"mediators who are asked to join at once":                      "alerts MaxMediatorsAsked",
	"rows of a category that send it to a department":              "alerts maxRoutes",
	"a message in an alarm's channel, or to or from a reporter":    "alerts maxMessage",
	"sectors of one alarm":                                         "alerts MaxSectors",
	"sectors drawn and removed at once":                            "alerts MaxSectorsDrawn MaxOutlineBytes MaxSectorsDropped",
	"announcements, and answers, that a channel shows":             "alerts channelBlock",

	"days that a line is kept":                                 "node/internal/host/accesslog keptDays",
	"equal lines in a minute":                                  "node/internal/host/accesslog maxEqual",
	"failures in a minute":                                     "node/internal/host/accesslog maxFailures maxSums",
	"boxes replaced, reset or expelled from the stations page": "node/internal/fleet/retirement maxRetiredPerDay",

	"lines that wait for the disk":                 "node/internal/host/accesslog maxWaiting",
	"telephone numbers in one answer to the staff": "node/web/internal/numbers Many",
	"the same numbers again":                       "node/web sameExportFor",
	"lines that a box passes on":                   "node/internal/host/accessoutbox batch retryEvery",
	"such requests of one box, at a post":          "node/web passedLinesRate",
	"a search of the log":                          "node/web maxAccessLines accessSearchTime",

	"a village's notice":                     "alerts MaxNoticeWords MaxNoticeTime",
	"notices that stand in one village":      "alerts MaxNotices",
	"answered proposals on a village's page": "alerts MaxAnswers AnswerListed",

	"alarms":                      "node/web residentLimits.residentAlarms",
	"other reports":               "node/web residentLimits.raiseID",
	"answers, notes and verdicts": "node/web residentLimits.actID",
	"uploads":                     "node/web residentLimits.photoID",

	"people of one station, and so of one list for it":            "alerts MaxPeople",
	"the wait for a busy station to store a register":             "cluster/documents exchangeTimeout",
	"a station's register":                                        "cluster/documents MaxDocument",
	"villages and stations":                                       "alerts MaxStations",
	"characters in the name of a station or township":             "alerts MaxStationName",
	"changes of one village's people that the history describes":  "node/internal/county/people KeptEdits namedInEdit",
	"a person's position":                                         "alerts maxVagueness maxFromGrid",
	"roles of a person":                                           "alerts maxGrants",
	"security keys of a person":                                   "alerts MaxKeys",
	"devices that a station lists":                                "node/access maxDevicesPerPerson maxDevices",
	"push addresses of a person":                                  "alerts MaxPushAddresses",
	"the home address of a lifeline":                              "alerts MaxLifelineAddress",
	"changes of one person's bell at a post":                      "node/web bellChangeRate",
	"test rings of one person at a station":                       "node/web testRingRate",
	"a password":                                                  "node/access MinPassword MaxPassword",
	"wrong passwords for one login from one address":              "node/web passwordRate",
	"wrong codes of one person at a post":                         "node/web otpRate",
	"sign-outs of one person that a post passes on":               "node/web signOutRate",
	"a county's minutes of idleness":                              "alerts minIdleMinutes maxIdleMinutes",
	"open invitations at a station":                               "node/access maxInvitations",
	"unused slips at a station":                                   "node/access maxSlips",
	"slips printed at once":                                       "node/api MaxSlipsAtOnce",
	"the life of a slip":                                          "node/access MaxSlipLife",
	"wrong invitation codes from one address":                     "node/web codeRate",
	"unknown codes of other stations, at a post from one address": "node/web passedOnRate",
	"one plan of a roster":                                        "alerts maxSlots maxShift maxPlanned",

	"rules or territory":      "alerts MaxConfig maxParts partBytes",
	"roles of a county's own": "alerts maxRoleRows",
	"areas of a territory":    "alerts MaxAreas",
	"an area's outline":       "alerts MaxVertices MaxRings",
	"a file of areas":         "node/internal/office/territoryfile MaxFile maxTolerance",
	"nesting of GeoJSON":      "alerts maxJSONDepth",
	"a base map":              "alerts MaxMap",
	"GeoJSON for a base map":  "node/basemap MaxSource",

	"hydrants, ponds and defibrillators": "node/internal/office/territoryfile maxNearby",
	"what an incident shows nearby":      "alerts nearestShown hydrantReach pondReach defibrillatorReach vaguestPlace",

	"a zip or PBF file of map data":          "node/internal/formats/geofile MaxUnpacked maxZipped",
	"OpenStreetMap":                          "node/internal/formats/geofile MaxNodes maxOSMText",
	"a KML document":                         "node/internal/formats/geofile maxKML",
	"the preview of a base map":              "node/internal/office/mapstore previewTime",
	"unsaved edits in the form of the rules": "node/internal/office/rulesform MaxEdits",
	"rings of a category, in the form":       "node/internal/office/rulesform maxRings",
	"questions, steps or outcomes of a category, and choices or results of one, in the form": "node/internal/office/rulesform maxItems",
	"the name of a category or role, in the form":                                            "node/internal/office/rulesform maxName",

	"a phrase for loudspeakers":    "node/internal/notify/phrases maxSeconds",
	"recorded phrases of a county": "node/internal/notify/phrases maxRecordings",

	"the file of a list":                  "node/api MaxListFile",
	"the headers of a list":               "node/sheet titleRows maxHeadRows",
	"rows of a list, over all its sheets": "node/sheet maxRows",
	"columns of a sheet":                  "node/sheet maxColumns",
	"cells of a list":                     "node/sheet maxCells",
	"sheets of a workbook":                "node/sheet maxSheets",
	"a workbook when unpacked":            "node/sheet maxUnpacked",
	"texts and styles of a workbook":      "node/sheet maxTreeTags maxText",
	"an xls file or a web page":           "node/sheet maxDirectory maxText",
	"a person on a list":                  "node/internal/office/lists maxName maxGrants",
	"unknown values in one preview":       "node/internal/office/lists maxQuestions",
	"headers and words remembered":        "node/internal/office/lists maxRemembered maxWord",

	"size":                                "node/textfile maxYAML",
	"lines and punctuation together":      "node/textfile maxSigns",
	"blanks or `<` in a row":              "node/textfile maxRun",
	"nesting":                             "node/textfile maxNesting",
	"the keys that lead to a value":       "node/textfile maxKeyPath",
	"keys of large blocks":                "node/textfile maxKeys largeBlock",
	"keys and list items without a value": "node/textfile maxEmpty",
	"what all aliases stand for":          "node/textfile maxAliased",

	"inputs":                                   "alerts MaxStationInputs MaxInputs",
	"the name of an input":                     "alerts MaxInputName",
	"a test, and a pause, of an input":         "alerts MaxInputTest MaxInputPause",
	"the silence that an input may be allowed": "alerts MaxInputSilence",
	"alarms of an input":                       "node/internal/inputs alarmsAtOnce alarmEvery",
	"small incidents of an input":              "node/internal/inputs mattersAtOnce matterEvery",
	"the note of a signal":                     "node/internal/inputs maxNote",
	"the body of a signal":                     "node/internal/inputs/hikvision MaxMessage",
	"a camera's message with its pictures":     "node/internal/inputs/plainhttp MaxBody",
	"an MQTT message":                          "node/internal/inputs/mqtt maxPayload",
	"a field in a program's own format":        "node/internal/inputs/plainhttp maxField",
	"a gateway's list of devices":              "node/internal/inputs/mqtt maxList",
	"connections to the port for cameras":      "node/internal/host/listen maxLANConns maxPeerConns",

	"covered ground of one alarm":                  "node/internal/incident/searchgrid maxBlocks",
	"covered ground in one request and one answer": "node/internal/incident/searchgrid maxAdded maxPage",
	"distance of covered ground from its incident": "node/internal/incident/searchgrid maxDistance",

	"a request with rules, territory or people as JSON": "node/web maxConfigBody largeBodyTime",
	"any other request but a base map, release or list": "node/web maxEventBody bodyTime",
	"nesting of a request's JSON":                       "node/web/internal/strict maxDepth",
	"alerts of a session":                               "node/web/internal/session AlertRate",
	"uploads of a session":                              "node/web/internal/session PhotoRate",
	"other requests of a session":                       "node/web/internal/session RequestRate",
	"incidents in one answer":                           "node/web maxPage",
	"lines in a page of a timeline or thread":           "alerts PageLines",
	"pages in one answer":                               "node/api MaxPages",
	"people looked up by id in one request":             "node/web maxLookedUp",
	"people found by one search":                        "alerts MaxPeople",
	"alike incidents nearby that the queue compares":    "alerts maxCompared",
	"the map that is read to divide a ring":             "node/basemap/roads maxBorderTiles maxBorderPoints",
	"incidents in one export":                           "node/web maxExport",
	"positions that a phone is sent again":              "node/web/internal/live phoneRate",
	"websockets at a station":                           "node/web/internal/live maxSockets maxResidentSockets",
	"texts and calls of one station for one wave":       "node/internal/notify maxTexts maxCalls",
	"calls of a telephone line for one wave":            "node/internal/notify maxLineCalls",
	"calls of a telephone line at once":                 "node/internal/host/config MaxLines",
	"SIP packets of a telephone line":                   "node/internal/notify/sipline maxPackets paceWindow maxOutbox",
	"people of one wave who go to the webhook":          "node/internal/notify maxPerWave",
	"a budget under Settings":                           "alerts MaxBudget",
	"texts of one SIM card":                             "node/internal/host/config DefaultCardPerHour DefaultCardPerDay",
	"changes of an answer by push, text or key":         "node/internal/notify/bell maxAnswers",
	"missed calls passed to the desk":                   "node/internal/notify/lifeline missedAtOnce missedEvery",
	"a key from somebody who rings back":                "node/internal/notify keyWithin",
	"收到 after a warning's end":                          "node/internal/notify/warning thankedWithin",
	"orders of one alarm that are pushed at once":       "node/internal/notify/push maxOrders",
	"small incidents that are pushed at once":           "node/internal/notify/push maxRequests maxRequestAge",
	"push subscriptions at a station":                   "node/notifiers/ntfy MaxStreams maxPerKey",
	"a text to a group robot":                           "node/notifiers/robot maxText",

	"a day's messages for one resident's phone, input or lifeline": "node/internal/notify/quota sourcePercent leastForSource",
	"calling again, and a line's further calls, for one incident":  "node/internal/notify/quota extraPercent",
	"a day's messages for all sources of one such kind":            "node/internal/notify/quota kindPercent leastForKind",
	"the day of a channel without a budget, for these shares":      "node/internal/notify webhookPerDay robotPerDay loudspeakerPerDay",
	"messages of such sources to a group":                          "node/internal/notify robotPause",
	"alike alarms that share one text":                             "node/internal/notify/bell alikeWithin",

	"a package in a release":                           "node/release MaxPackage",
	"the passphrase of a release key":                  "cmd/hive minReleasePassphrase",
	"the installer's wait for another package manager": "cmd/hive-install lockTime",
	"disk space that the installer leaves free":        "cmd/hive-install spareSpace",
	"stations that go first in an upgrade":             "alerts MaxFirst",
	"boxes that install at once":                       "alerts MaxWave",
	"a station's turn to upgrade":                      "node/internal/fleet/rollout turnTime",
	"a request that the installer leaves lying":        "node/internal/fleet/rollout installerTime",
	"tests of one modem or line":                       "node/internal/notify/modemcheck testsAtOnce testEvery",
	"the wait for the admin's ring in a modem's test":  "node/internal/notify/modemcheck ringWithin",
	"the end of a box's log":                           "node/internal/fleet/maintenance logLines logLineChars",
	"a debug bundle over the mesh":                     "node/internal/fleet/maintenance maxReadingBytes readWithin",
	"readings of one box at a time":                    "node/internal/fleet/maintenance maxReadings",
	"the delay of an order to a box":                   "node/internal/fleet/maintenance ticketLasts",
	"texts from the mobile operator at one station":    "node/internal/notify/operatortexts MaxTexts MaxChars shownFor",
	"troubles that a station reports":                  "node/internal/fleet/health maxTroubles maxTroubleChars",

	"kinds of trouble of one station that reach the admins": "node/internal/incident/outage maxKinds",
	"incidents for the admins about one kind of trouble":    "node/internal/incident/outage maxPerDay",
	"stations in such an incident":                          "node/internal/incident/outage maxQuoted maxNamed",

	"a pairing code":                                        "node/internal/fleet/pairing codeShown codeLife absentAfter",
	"wrong pairing codes of one admin":                      "node/internal/fleet/pairing wrongCodes wrongCodeEvery",
	"boxes that wait to be paired":                          "node/internal/fleet/pairing maxWaiting",
	"requests of waiting boxes from one address, at a post": "node/internal/fleet/pairing sourceRate sourceBurst maxOpenPerSource",
	"requests of all waiting boxes at a post":               "node/internal/fleet/pairing maxOpen",

	"villages of one warning":                                    "alerts MaxWarningVillages",
	"the issuer of a warning, and what to do":                    "alerts maxIssuer maxLine",
	"a warning's time of issue":                                  "node/internal/notify/warning maxDuration maxIssuedAhead",
	"a warning's recording":                                      "alerts MaxWarningVoice",
	"the time until a warning expires":                           "node/internal/notify/warning maxDuration",
	"each of a village's three numbers":                          "alerts maxHeadCount",
	"answers and numbers of one person for one warning":          "node/internal/notify/warning maxChanges",
	"texts, and calls, of one person on the roll of one warning": "node/internal/notify/warning maxReplies",
	"warnings that are over":                                     "alerts maxWarningsOver WarningKeptFor",

	"stations linked to one relay":                                "cluster/internal/relay maxLinks",
	"streams that a box opens through a relay":                    "cluster/internal/relay boxStreams boxStreamsTo boxOpensASec",
	"bytes that a box sends to a relay":                           "cluster/internal/relay boxBytesASec boxPacketsASec",
	"data that a relay holds for a station that does not read it": "cluster/internal/relay streamWindow maxStall",
}

func TestTheManualsLimitsAreThoseOfTheCode(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "ui/manual/limits.md"))
	if err != nil {
		t.Fatal(err)
	}
	code := declarations{t, map[string]map[string]ast.Expr{}}
	rows := regexp.MustCompile(`(?m)^\| ([^*|]+) \| ([^|]+) \| [^|]+ \|$`).FindAllStringSubmatch(string(text), -1)[1:] // without the header
	for _, row := range rows {
		names := strings.Fields(limitSources[row[1]])
		if len(names) == 0 {
			t.Errorf("%q: say in limitSources where the code has this limit", row[1])
			continue
		}
		var want []float64
		for _, name := range names[1:] {
			want = append(want, code.named(names[0], name)...)
		}
		if got := figuresIn(row[2]); !slices.EqualFunc(got, want, func(a, b float64) bool { return math.Abs(a-b) < 1e-9 }) {
			t.Errorf("%q: the manual says %q, which is %v; the code has %v", row[1], row[2], got, want)
		}
	}
	if len(rows) != len(limitSources) {
		t.Errorf("the table has %d rows, limitSources %d", len(rows), len(limitSources))
	}
}

// figuresIn returns the figures of a text in bytes and seconds; "one in 5 s" is a rate a second.
func figuresIn(text string) (out []float64) {
	units := map[string]float64{"": 1, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "h": 3600, "days": 24 * 3600}
	for _, m := range regexp.MustCompile(`(one in |UTF-)?(\d+(?:,\d{3})*)(?: ([KMG]iB|h|days)\b)?`).FindAllStringSubmatch(text, -1) {
		n, _ := strconv.ParseFloat(strings.ReplaceAll(m[2], ",", ""), 64)
		switch m[1] {
		case "":
			out = append(out, n*units[m[3]])
		case "one in ":
			out = append(out, 1/(n*units[m[3]]))
		}
	}
	return out
}

// declarations evaluates the constants and variables at the top of packages, by folder and name.
type declarations struct {
	t    *testing.T
	read map[string]map[string]ast.Expr
}

// named returns the numbers in a declaration, or as name.key those in one entry of a map. Durations are in seconds.
func (d declarations) named(dir, name string) []float64 {
	if d.read[dir] == nil {
		d.read[dir] = d.readFolder(dir)
	}
	name, key, keyed := strings.Cut(name, ".")
	value := d.read[dir][name]
	if all, is := value.(*ast.CompositeLit); is && keyed {
		for _, e := range all.Elts {
			if e := e.(*ast.KeyValueExpr); e.Key.(*ast.Ident).Name == key {
				value = e.Value
			}
		}
	}
	if value == nil {
		d.t.Fatalf("%s declares no %s", dir, name)
	}
	return d.numbers(dir, value)
}

func (d declarations) readFolder(dir string) map[string]ast.Expr {
	paths, _ := filepath.Glob(filepath.Join(root, dir, "*.go"))
	values := map[string]ast.Expr{}
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			d.t.Fatal(err)
		}
		ast.Inspect(f, func(n ast.Node) bool {
			if spec, is := n.(*ast.ValueSpec); is {
				for k, v := range spec.Values {
					values[spec.Names[k].Name] = v
				}
			}
			_, local := n.(*ast.FuncDecl)
			return !local
		})
	}
	return values
}

func (d declarations) numbers(dir string, e ast.Expr) (out []float64) {
	switch e := e.(type) {
	case *ast.BasicLit:
		if n, err := strconv.ParseFloat(strings.ReplaceAll(e.Value, "_", ""), 64); err == nil {
			return []float64{n}
		}
	case *ast.Ident:
		return d.named(dir, e.Name)
	case *ast.SelectorExpr:
		if unit, is := map[string]time.Duration{"Second": time.Second, "Minute": time.Minute, "Hour": time.Hour}[e.Sel.Name]; is {
			return []float64{unit.Seconds()}
		}
		return d.named(e.X.(*ast.Ident).Name, e.Sel.Name)
	case *ast.KeyValueExpr:
		return d.numbers(dir, e.Value)
	case *ast.CompositeLit:
		for _, part := range e.Elts {
			out = append(out, d.numbers(dir, part)...)
		}
		return out
	case *ast.BinaryExpr:
		x, y := d.numbers(dir, e.X)[0], d.numbers(dir, e.Y)[0]
		if n, is := map[token.Token]float64{token.MUL: x * y, token.QUO: x / y, token.SHL: x * math.Exp2(y)}[e.Op]; is {
			return []float64{n}
		}
	}
	d.t.Fatalf("%s: this test cannot evaluate a %T", dir, e)
	return nil
}

// hive rules check once passed files that every station refused.
func TestChecksRefuseWhatAStationRefuses(t *testing.T) {
	rules := string(configs.Rules)
	noise := make([]byte, 800<<10) // does not compress
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise)
	for _, c := range []struct{ command, text, want string }{
		{"rules", rules + "#" + strings.Repeat("x", 5_000_000), "at most 4 MiB"},
		{"rules", rules + "#" + hex.EncodeToString(noise), "compressed it has"},
		{"rules", strings.Replace(rules, "\nversion:", "\n'version':", 1), "on a line of its own"},
		{"territory", `{"features":` + strings.Repeat("[", 10_001), "line 1: nested more than 10000 levels"},
	} {
		file := filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := hive(t, c.command, "check", file); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s check: %v, want %q", c.command, err, c.want)
		}
	}
}
