package node

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/client"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline/siptest"
)

// linePost is the police post of a real county with a SIP line, on this machine's own clock and sockets.
type linePost struct {
	t           testing.TB
	n           *Node
	admin, desk *client.Client
}

func openLinePost(t testing.TB, line *config.SIP, tables Tables, log *zap.Logger) *linePost {
	t.Helper()
	p := &linePost{t: t}
	cfg := Config{Dir: t.TempDir(), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Kiosk: "127.0.0.1:0", Links: LinksLAN, Log: "debug"}
	cfg.County, cfg.Rules, cfg.Notifiers.SIP = filepath.Join(cfg.Dir, config.CountyFile), filepath.Join(cfg.Dir, config.RulesFile), line
	who := trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: alerts.StationID(post), Name: "韩村镇派出所"}
	p.must(Init(Founding{Who: who, Config: cfg, Tables: tables}))
	link, _, err := InviteFirstAdmin(cfg.Dir)
	p.must(err)
	p.n, err = Open(cfg, log)
	p.must(err)
	t.Cleanup(func() { _ = p.n.Close() })
	siptest.Await(t, "the post is ready", func() bool { return p.n.Ready() == nil })
	p.admin = p.enrol(link, api.EnrolRequest{Login: "yu", Name: "余管理", Phone: "13800000009"})
	var invitation struct{ Link string }
	p.must(p.admin.Post(t.Context(), "/v1/people/disp-li/invitation", struct{}{}, &invitation))
	p.desk = p.enrol(invitation.Link, api.EnrolRequest{Login: "li"})
	return p
}

func (p *linePost) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *linePost) enrol(link string, form api.EnrolRequest) *client.Client {
	p.t.Helper()
	_, form.Code, _ = strings.Cut(link, "#")
	form.Password = "四个互不相干的词语放在一起"
	c := client.New("http://"+p.n.server.Addr().String(), client.Options{}).WithWait(20 * time.Second)
	var out api.EnrolResponse
	p.must(c.Post(p.t.Context(), "/v1/enrolments", form, &out))
	return c.WithToken(out.Session.Token)
}

func (p *linePost) change(home string, changes ...api.PersonChange) {
	p.t.Helper()
	admin := alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}}
	_, err := p.n.ChangePeople(p.t.Context(), admin, uuid.NewString(), alerts.StationID(home), changes)
	p.must(err)
}

func (p *linePost) raise(alert api.RaiseRequest) alerts.IncidentID {
	p.t.Helper()
	answer, err := p.desk.Raise(p.t.Context(), alert)
	p.must(err)
	return answer.Incident
}

func (p *linePost) standDown(in alerts.IncidentID) {
	p.t.Helper()
	_, err := p.desk.Do(p.t.Context(), in, client.Action{Body: &alerts.StoodDown{}})
	p.must(err)
}

// deskSees waits for a row of the delivery table.
func (p *linePost) deskSees(in alerts.IncidentID, who alerts.PersonID, call string, answer alerts.Kind) {
	p.t.Helper()
	siptest.Await(p.t, fmt.Sprintf("the desk sees %s with %q and %q", who, call, answer), func() bool {
		var table api.DeliveryStatus
		p.must(p.desk.Get(p.t.Context(), client.IncidentPath(in)+"/roll", &table))
		return slices.ContainsFunc(table.People, func(r api.DeliveryRow) bool { return r.Person == who && r.Bell.Call == call && r.Answer == answer })
	})
}

func (p *linePost) lacksPhrases() bool {
	var page []byte
	p.must(p.admin.Get(p.t.Context(), "/v1/stations/health", &page))
	return bytes.Contains(page, []byte("line_lacks_phrases"))
}

// tonePhrases are recorded as tones, each toneStep hertz above the one before. The last one puts the line to work.
var tonePhrases = []string{
	"category:fire", "category:emergency", "place:xinzhuang", "place:hancun",
	"call:warning_flood", "call:warning_red", "call:warning_keys",
	"call:noted", "call:help_heard", "call:police", "call:end", "call:keys",
}

const toneStep = 250

func (p *linePost) recordTones(length time.Duration) {
	p.t.Helper()
	for k, phrase := range tonePhrases {
		if word, isWord := strings.CutPrefix(phrase, "call:"); isWord {
			phrase = string(phrases.Word(word).ID())
		}
		wav := bytes.NewReader(roomtest.Hum(float64(k+1)*toneStep, length))
		p.must(p.admin.Post(p.t.Context(), "/v1/phrases/"+phrase, client.Upload{ContentType: "audio/wav", Content: wav}, nil))
	}
}

// phrasesIn names the tones that last for a tenth of a second, by how often they cross zero.
func phrasesIn(sound []int16) string {
	const windowsPerSecond = 50
	var names []string
	last, lasted := 0, 0
	for window := range slices.Chunk(sound, media.VoiceRate/windowsPerSecond) {
		hertz := 0
		for k := 1; k < len(window); k++ {
			if window[k-1] < 0 && window[k] >= 0 {
				hertz += windowsPerSecond
			}
		}
		if tone := (hertz + toneStep/2) / toneStep; tone != last {
			last, lasted = tone, 0
		}
		lasted++
		if lasted == windowsPerSecond/10 && last > 0 && last <= len(tonePhrases) {
			_, name, _ := strings.Cut(tonePhrases[last-1], ":")
			names = append(names, name)
		}
	}
	return strings.Join(slices.Compact(names), " ")
}

// hears waits until a call has begun with these phrases.
func hears(t *testing.T, phones *siptest.Phones, want string) {
	t.Helper()
	var got string
	siptest.Await(t, "the telephone hears "+want, func() bool {
		got = phrasesIn(phones.Heard())
		return got == want || !strings.HasPrefix(want, got)
	})
	if !strings.HasPrefix(got, want) {
		t.Fatalf("the telephone heard %q, want %q", got, want)
	}
}

func TestTelephonesHearTheLineAndAnswerIt(t *testing.T) {
	longTier(t)
	t.Parallel()
	const gao, wang, sun, ren, stranger = "13811110001", "13811110002", "13811110003", "03166600001", "17011110000"
	const password = "s3cret-of-the-line"
	const tian = "13811110004"
	numbers := []string{gao, wang, sun, ren, stranger, tian}
	phones := siptest.Baresip(t, roomtest.Hum(0, time.Minute), numbers...)
	line := &config.SIP{Gateway: phones.Addr, Listen: siptest.FreeAddr(), Lines: 30, Number: "03166620119", Login: "hive", Secret: filepath.Join(t.TempDir(), "secret")}
	put(t, line.Secret, []byte(password+"\n"))
	core, logs := observer.New(zap.DebugLevel)
	oneWave := edited(t, configs.Rules, "1: {answer: 15s, dispatch: 1m,", "1: {answer: 4m, dispatch: 4m,") // however slow this machine is
	p := openLinePost(t, line, Tables{County: configs.County, Rules: oneWave}, zap.New(core))
	p.change(xinzhuang, api.PersonChange{ID: "vol-gao", Phone: new(gao)}, api.PersonChange{ID: "villager-ren", Phone: new(ren), Lifeline: new("东街12号")})
	p.change(post, api.PersonChange{ID: "officer-wang", Phone: new(wang)}, api.PersonChange{ID: "officer-sun", Phone: new(sun)})

	// Each of three alarms is left with one person to call.
	raise := func(grid string, alert api.RaiseRequest, declining ...alerts.PersonID) alerts.IncidentID {
		alert.Place = new(place(grid))
		in := p.raise(alert)
		for _, who := range declining {
			_, err := p.n.Do(t.Context(), alerts.Subject{Person: who}, in, "", nil, &alerts.Responded{Step: alerts.KindDeclined})
			p.must(err)
		}
		return in
	}
	fire := raise(xinzhuang, api.RaiseRequest{Category: "fire"}, "officer-wang", "officer-sun")
	silent := raise("hancun", api.RaiseRequest{Category: "emergency", Silent: true}, "officer-sun", "vol-gao")
	sealed := raise("hancun", api.RaiseRequest{Category: "domestic_violence", Grade: alerts.Grade1}, "officer-wang")

	// Nobody is called until the phrases are recorded.
	p.deskSees(fire, "vol-gao", api.BellFailed, "")
	siptest.Await(t, "the stations page asks for the phrases", p.lacksPhrases)
	p.recordTones(600 * time.Millisecond)
	for _, number := range []string{gao, wang, sun} {
		phones.AwaitRing(number)
	}
	p.deskSees(fire, "vol-gao", api.BellRinging, "")

	for _, officer := range []string{wang, sun} {
		phones.PickUp(officer)
		hears(t, phones, "police keys")
		phones.HangUp(officer)
	}

	phones.PickUp(gao)
	hears(t, phones, "fire xinzhuang keys fire xinzhuang keys")
	p.deskSees(fire, "vol-gao", string(alerts.DeliverySent), "")
	phones.Press(gao, "1")
	phones.AwaitEnd(gao)
	if got := phrasesIn(phones.Heard()); !strings.HasSuffix(got, "noted") {
		t.Errorf("he pressed 1 and heard %q", got)
	}
	p.deskSees(fire, "vol-gao", api.BellKeyPressed, alerts.KindAccepted)

	for officer, key := range map[string]string{wang: "1", sun: "2"} {
		phones.Dial(officer, line.Listen)
		hears(t, phones, "police keys")
		phones.Press(officer, key)
		phones.AwaitEnd(officer)
	}
	p.deskSees(silent, "officer-wang", api.BellKeyPressed, alerts.KindAccepted)
	p.deskSees(sealed, "officer-sun", api.BellKeyPressed, alerts.KindDeclined)

	p.standDown(fire)
	phones.AwaitRing(gao)
	phones.PickUp(gao)
	hears(t, phones, "fire xinzhuang end")
	phones.HangUp(gao)

	p.warnsOneVillage(t, phones, tian)

	phones.Dial(stranger, line.Listen)
	phones.AwaitEnd(stranger)
	if missed := p.raisedBy(stranger); missed.AlarmOpen() || len(phones.Heard()) > 0 {
		t.Errorf("a stranger raised %+v and heard %q", missed.Raised, phrasesIn(phones.Heard()))
	}
	phones.Dial(ren, line.Listen)
	hears(t, phones, "help_heard")
	if help := p.raisedBy(ren); !help.AlarmOpen() || help.Raised.Place.Words != "东街12号" {
		t.Errorf("a lifeline raised %+v", help.Raised)
	}
	siptest.Await(t, "the stations page no longer asks for phrases", func() bool { return !p.lacksPhrases() })

	p.neverLogged(t, logs, append(numbers, password, line.Number))
	p.neverStored(password)
}

// warnsOneVillage passes a red warning on to 辛屯村, whose cadre hears it and answers by a key.
func (p *linePost) warnsOneVillage(t *testing.T, phones *siptest.Phones, cadre string) {
	desk := alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}, Kind: alerts.PolicePost}
	terms := alerts.WarningTerms{Hazard: "flood", Level: "red", Issuer: "县防指", Advice: "看好河堤", Until: time.Now().Add(time.Hour).Unix()}
	all := must(p.n.warnings.Villages(desk))
	terms.Villages = []string{all[slices.IndexFunc(all, func(v api.WarningVillage) bool { return v.Name == "辛屯村" })].ID}
	id := must(p.n.warnings.Send(t.Context(), desk, api.WarningDraft{Terms: terms})).ID
	// He has the day off, so that the open alarms do not call him.
	p.change(xinzhuang, api.PersonChange{ID: "cadre-tian", Phone: new(cadre), Rest: &alerts.Rest{AwayUntil: time.Now().Add(time.Hour)}})
	phones.AwaitRing(cadre)
	phones.PickUp(cadre)
	hears(t, phones, "warning_flood warning_red warning_keys")
	phones.Press(cadre, "1")
	phones.AwaitEnd(cadre)
	if row := must(p.n.warnings.Roll(desk, id)).Rows[0]; row.Answer == nil || row.Answer.Way != api.ByCall {
		t.Errorf("after key 1 the village is %+v", row)
	}
}

// raisedBy waits for the incident of a call from a number.
func (p *linePost) raisedBy(number string) (found *alerts.Incident) {
	p.t.Helper()
	siptest.Await(p.t, "the desk has the call from "+number, func() bool {
		for _, i := range p.n.Open() {
			if i.Caller != nil && i.Caller.Number == number {
				found = i
			}
		}
		return found != nil
	})
	return found
}

// neverLogged searches the log and a support bundle.
func (p *linePost) neverLogged(t *testing.T, logs *observer.ObservedLogs, secrets []string) {
	t.Helper()
	var bundle bytes.Buffer
	p.must(p.n.WriteDebug(t.Context(), &bundle, DebugRequest{}))
	texts := unpackBundle(t, &bundle)
	for _, entry := range logs.All() {
		texts["the log line "+entry.Message] += fmt.Sprintln(entry.Message, entry.ContextMap())
	}
	for name, text := range texts {
		for _, secret := range secrets {
			if strings.Contains(text, secret) {
				t.Errorf("%s holds %s", name, secret)
			}
		}
	}
}

// neverStored stops the station, and searches its record and all its other files.
func (p *linePost) neverStored(secret string) {
	p.t.Helper()
	p.must(p.n.Close())
	p.must(filepath.WalkDir(p.n.cfg.Dir, func(file string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(file)
		if bytes.Contains(content, []byte(secret)) {
			p.t.Errorf("%s holds %s", file, secret)
		}
		return err
	}))
}
