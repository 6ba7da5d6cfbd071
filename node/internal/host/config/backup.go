package config

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"

	"filippo.io/age"

	"hivemesh/alerts"
)

// Backup says where the station writes its daily backups, and who can open them. Without a folder it makes none.
type Backup struct {
	Folder     string   `yaml:"folder,omitempty" json:"folder"`
	Recipients []string `yaml:"recipients,omitempty" json:"recipients"` // public keys of age
	Keep       int      `yaml:"keep,omitempty" json:"keep"`             // days; 0: DefaultKeep
}

const (
	// DefaultKeep is how many daily backups are kept: a mistake made before a week's holiday can still be undone.
	DefaultKeep = 14
	// MinKeep leaves one to fall back on if the newest is damaged.
	MinKeep = 2
)

// Kept returns how many daily backups are kept.
func (b Backup) Kept() int { return cmp.Or(b.Keep, DefaultKeep) }

// Keys returns the recipients. An error does not quote the key: somebody may have pasted the private one.
func (b Backup) Keys() (out []age.Recipient, err error) {
	for k, text := range b.Recipients {
		//lint:ignore SA1019 counties have such keys, and their backups must go on
		r, err := age.ParseX25519Recipient(text)
		if err != nil {
			return nil, alerts.Mistakef("recipients 的第 %d 项不是 age 公钥；公钥以 age1 开头，共 62 个字符",
				"recipient %d is not an age public key; such a key begins with age1 and has 62 characters", k+1)
		}
		out = append(out, r)
	}
	return out, nil
}

// Check returns the mistakes under the key backup of the station in dir.
func (b Backup) Check(dir string) error {
	_, err := b.Keys()
	switch {
	case b.Folder == "" && len(b.Recipients) == 0 && b.Keep == 0:
	case b.Folder == "" || len(b.Recipients) == 0:
		err = alerts.Mistakef("folder 和 recipients 都要填写；hive backup setup 会写好这两项", "folder and recipients must both be set; hive backup setup writes both")
	case !filepath.IsAbs(b.Folder):
		err = alerts.Mistakef("文件夹“%s”要写成以 / 开头的完整路径", "the folder %q is not an absolute path", b.Folder)
	case Inside(dir, b.Folder):
		err = alerts.Mistakef("文件夹“%s”在站点目录里，会和站点一起丢失。请选另一块硬盘上的文件夹",
			"the folder %q is inside the station's directory and would be lost with it; choose a folder on another disk", b.Folder)
	case b.Kept() < MinKeep:
		err = alerts.Mistakef("keep 不能小于 %d", "keep must be %d or more", MinKeep)
	}
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return nil
}

// Inside reports whether a path is dir or lies below it, by their names.
func Inside(dir, path string) bool {
	dir, err := filepath.Abs(dir)
	path, err2 := filepath.Abs(path)
	rel, err3 := filepath.Rel(dir, path)
	return errors.Join(err, err2, err3) == nil && filepath.IsLocal(rel)
}
