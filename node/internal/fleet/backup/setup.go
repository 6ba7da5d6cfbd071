package backup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"filippo.io/age"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/formats/yamledit"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/textfile"
)

const markText = `蜂巢（HiveMesh）的备份。请不要删除本文件：站点靠它确认磁盘已经挂载。
恢复时需要整个文件夹和备份密钥：
Backups of HiveMesh. Do not delete this file: it tells the station that the disk is mounted.
To restore, you need this whole folder and the backup key:

    hive restore FOLDER --key KEY
`

// Setup says where a station's backups go from now on. What is left empty stays as it is.
type Setup struct {
	config.Backup
	NewKey string // a file to create with a new private key, whose public half joins Recipients
}

// SetUp prepares the folder and writes the settings into the config in a station's directory.
func SetUp(dir string, s Setup) (config.Backup, error) {
	path := filepath.Join(dir, config.StationFile)
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() { // root would give the station a copy of what it points to
		return s.Backup, alerts.Mistakef("%s 不是普通文件。请把链接换成文件本身", "%s is no regular file: replace the link with the file itself", path)
	}
	station, err := config.Load(path)
	if err != nil {
		return s.Backup, err
	}
	key, err := s.complete(dir, station)
	if err != nil {
		return s.Backup, err
	}
	text, err := s.edit(path)
	if err != nil {
		return s.Backup, err
	}
	saved := false
	if key != nil {
		if err := writeKey(s.NewKey, key); err != nil {
			return s.Backup, err
		}
		defer func() {
			if !saved {
				_ = os.Remove(s.NewKey) // nothing is encrypted for it
			}
		}()
	}
	if err := prepare(s.Folder, dir); err != nil {
		return s.Backup, err
	}
	err = disk.WriteFile(path, []byte(text), 0o600)
	if now, _ := os.ReadFile(path); err != nil && string(now) != text {
		return s.Backup, err
	}
	saved = true
	return s.Backup, errors.Join(err, config.GiveTo(dir, path))
}

// complete fills in what stays, makes the new key if one is wanted, and checks the result.
func (s *Setup) complete(dir string, station config.Station) (key *age.X25519Identity, err error) {
	if s.Folder, err = filepath.Abs(s.Folder); err != nil {
		return nil, err
	}
	if s.NewKey != "" {
		if config.Inside(dir, s.NewKey) || config.Inside(s.Folder, s.NewKey) {
			return nil, alerts.Mistakef("密钥不能放在站点目录或备份文件夹里。请写到 U 盘上", "the key must lie neither in the station's directory nor beside the backups: write it to a USB stick")
		}
		//lint:ignore SA1019 released stations take only X25519 recipients
		if key, err = age.GenerateX25519Identity(); err != nil {
			return nil, err
		}
		s.Recipients = append(s.Recipients, key.Recipient().String())
	}
	if len(s.Recipients) == 0 {
		s.Recipients = station.Backup.Recipients
	}
	if len(s.Recipients) == 0 {
		return nil, alerts.Mistakef("请用 --new-key 文件 生成密钥，或用 --recipient 给出已有的公钥", "make a key with --new-key FILE, or name a public key with --recipient")
	}
	if s.Keep == 0 {
		s.Keep = station.Backup.Keep
	}
	return key, s.Check(dir)
}

// edit returns the text of a config with these settings, and with its comments.
func (s *Setup) edit(path string) (string, error) {
	text, err := textfile.Read(path)
	if err != nil {
		return "", err
	}
	var recipients []any
	for _, r := range s.Recipients {
		recipients = append(recipients, r)
	}
	if yamledit.Open(text).Value("backup") == nil {
		text = strings.TrimRight(text, "\n") + "\nbackup:\n  folder: none\n" // one key a line, as the rest of the file
	}
	doc := yamledit.Open(text)
	doc.Set(s.Folder, "backup", "folder")
	doc.Set(recipients, "backup", "recipients")
	doc.Set(s.Kept(), "backup", "keep")
	if text, err = doc.Text(); err != nil {
		return "", alerts.Mistakef("%s：%v。请手工填写 backup 这一项", "%s: %v; write the key backup by hand", path, err)
	}
	return text, nil
}

// writeKey writes a private key as age-keygen does. It never replaces a file: that may be the key of older backups.
func writeKey(path string, key *age.X25519Identity) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "# 蜂巢备份密钥 · key of HiveMesh backups\n# public key: %s\n%s\n", key.Recipient(), key)
	err = errors.Join(err, f.Sync(), f.Close())
	_ = disk.SyncDir(filepath.Dir(path)) // the stick is pulled out next; not every file system can do this
	return err
}

// prepare makes the folder and marks it. It makes no parent: a missing one is a disk that is not mounted.
func prepare(path, station string) error {
	if err := os.Mkdir(path, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	f := folder{dir: path}
	if id, err := trust.LoadIdentity(filepath.Join(station, config.IdentityDir)); err == nil {
		f.owner = ownerOf(id.Root, id.Who)
	}
	_ = f.giveTo(station) // FAT and some shares have no owners; the first backup shows whether it works
	// The folder is the station's, so a mark that is there may be a link to a file of root's.
	mark, err := os.OpenFile(filepath.Join(path, markFile), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	_, err = mark.WriteString(markText)
	return errors.Join(err, mark.Sync(), mark.Close())
}
