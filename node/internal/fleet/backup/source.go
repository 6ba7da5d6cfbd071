package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"filippo.io/age"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/textfile"
)

// source is a backup in its folder, with the keys to read it.
type source struct {
	folder
	ctx    context.Context
	backup string
	keys   []age.Identity
}

// parseKeys reads a key file of age. It ignores the blanks that typing or pasting a key adds, which age refuses.
func parseKeys(text string) ([]age.Identity, error) {
	var trimmed strings.Builder
	for line := range strings.Lines(text) {
		trimmed.WriteString(strings.TrimSpace(line) + "\n")
	}
	return age.ParseIdentities(strings.NewReader(trimmed.String()))
}

func openSource(ctx context.Context, from, keyFile string) (*source, error) {
	text, err := textfile.Read(keyFile)
	if err != nil {
		return nil, err
	}
	keys, err := parseKeys(text)
	if err != nil { // not quoted: it may show a part of the key
		return nil, alerts.Mistakef("%s 不是备份密钥：其中应有一行以 AGE-SECRET-KEY- 开头", "%s is no backup key: that has a line which begins with AGE-SECRET-KEY-", keyFile)
	}
	info, err := os.Stat(from)
	if err != nil {
		return nil, err
	}
	dir := from
	f, named := parseName(filepath.Base(from))
	switch {
	case info.IsDir():
		f, err = newestIn(dir)
	case named:
		dir = filepath.Dir(from)
	default:
		err = alerts.Mistakef("%s 不是备份文件的名字。请给出备份文件夹，或其中一个备份", "%s is not named like a backup: name the backup folder, or one backup in it", from)
	}
	if err != nil {
		return nil, err
	}
	if _, err := os.Stat(filepath.Join(dir, markFile)); err != nil {
		return nil, alerts.Mistakef("%s 里没有 %s。请复制整个备份文件夹：备份之后的删除令和清退记录在旁边的小文件里",
			"%s has no %s. Copy the whole backup folder: the small files in it say what was erased and who was expelled since", dir, markFile)
	}
	return &source{folder{dir, f.owner}, ctx, f.Name, keys}, nil
}

func newestIn(dir string) (File, error) {
	list, err := List(dir)
	switch {
	case err != nil:
		return File{}, err
	case len(list) == 0:
		return File{}, alerts.Mistakef("%s 里没有备份。磁盘挂载了吗？", "there is no backup in %s; is its disk mounted?", dir)
	case list[0].owner != newest(list).owner:
		return File{}, alerts.Mistakef("%[1]s 里有多个站点的备份。请给出其中一个文件；hive backup list %[1]s 会列出它们",
			"%[1]s has backups of several stations: name one of the files that hive backup list %[1]s shows", dir)
	}
	return newest(list), nil
}

// errEnough ends the reading of a file early.
var errEnough = errors.New("enough")

// read decrypts a file of the folder, and with whole checks it to its end. Errors say what to do.
func (s *source) read(name string, read func(io.Reader) error, whole bool) error {
	path := filepath.Join(s.dir, name)
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	defer context.AfterFunc(s.ctx, func() { f.Close() })()
	err = decrypt(f, s.keys, func(r io.Reader) error {
		if err := read(r); err != nil || whole {
			return err
		}
		return errEnough
	})
	_, ofFile := errors.AsType[*fs.PathError](err)
	switch {
	case s.ctx.Err() != nil:
		return s.ctx.Err()
	case err == nil, err == errEnough:
		return nil
	case isWrongKey(err):
		return alerts.Mistakef("这个密钥打不开 %s。如果换过密钥，请把新旧两个密钥写进同一个文件", "the key does not open %s. If the key was changed, put the old and the new one into one file", path)
	case ofFile:
		return err
	case name == s.backup:
		return alerts.Mistakef("%s 已损坏或不完整（%s）。请改用较早的备份；hive backup list %s 会列出它们",
			"%s is damaged or cut short (%s). Name an earlier backup; hive backup list %s shows them", path, err, s.dir)
	}
	return alerts.Mistakef("%s 已损坏（%s）。把它移出文件夹后可以继续恢复，但备份之后的删除、清退和人员变动须再做一次",
		"%s is damaged (%s). Move it out of the folder to restore without it, and afterwards repeat what was erased, expelled or changed about people since the backup", path, err)
}

// erasures returns the county's orders to erase that the folder has, and how many of them are not among known, which
// are those in the backup. Each of these later ones must be readable, from any station's file.
func (s *source) erasures(known []alerts.Hash) (orders []alerts.Event, later int, err error) {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return nil, 0, err
	}
	county, _, _ := strings.Cut(s.owner, ".")
	unread, have := map[alerts.Hash]error{}, map[alerts.Hash]bool{}
	for _, e := range entries {
		var id alerts.Hash
		m := erasureName.FindStringSubmatch(e.Name())
		if m == nil || m[1] != county || id.UnmarshalText([]byte(m[2])) != nil || have[id] {
			continue
		}
		var order alerts.Event
		err := s.read(e.Name(), func(r io.Reader) (err error) { order, err = readErasure(r); return err }, true)
		isLater := !slices.Contains(known, id)
		if err != nil {
			if isLater {
				unread[id] = err
			}
			continue
		}
		delete(unread, id)
		orders, have[id] = append(orders, order), true
		if isLater {
			later++
		}
	}
	for _, err := range unread {
		return nil, 0, err
	}
	return orders, later, nil
}

func readErasure(from io.Reader) (alerts.Event, error) {
	raw, err := io.ReadAll(io.LimitReader(from, wire.MaxFrame))
	if err != nil {
		return alerts.Event{}, err
	}
	e, err := wire.DecodeEvent(raw)
	if err == nil && e.Kind != alerts.KindTextsErased {
		err = fmt.Errorf("an event of kind %s, not an order to erase", e.Kind)
	}
	return e, err
}
