package people

import (
	"cmp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// AdminNamed returns the admin with this login or id, or the only one with this name or telephone number. Its errors list the
// admins' logins, so they are for root alone.
func (r *Registry) AdminNamed(text string) (alerts.Person, error) {
	var found []alerts.Person
	var admins []string
	for _, p := range r.People() {
		if !p.Has(alerts.Admin) {
			continue
		}
		secret, _ := r.CredentialsOf(p.ID)
		login := cmp.Or(secret.Login, string(p.ID))
		if login == text || string(p.ID) == text {
			return p, nil
		}
		contact, _ := r.Contact(p.ID)
		hasNumber := contact.Phone != "" && sheet.PlainPhone(contact.Phone) == sheet.PlainPhone(text)
		if hasNumber || alerts.NameKey(p.Name) == alerts.NameKey(text) {
			found = append(found, p)
		}
		admins = append(admins, "\n    "+login+"  "+p.Name)
	}
	slices.Sort(admins)
	list := strings.Join(admins, "")
	switch {
	case len(admins) == 0:
		return alerts.Person{}, alerts.Mistakef("本县没有管理员。请运行 hive people first-admin", "the county has no admin; run hive people first-admin")
	case len(found) == 0:
		return alerts.Person{}, alerts.Mistakef("“%s”不是管理员。其他人忘了密码，请管理员重新邀请。管理员的登录名和姓名：%s",
			"%q is no admin; an admin can invite anybody else again. The admins' logins and names:%s", text, list)
	case len(found) > 1:
		return alerts.Person{}, alerts.Mistakef("有几位管理员都是“%s”，请改填登录名：%s", "several admins match %q; give the login:%s", text, list)
	}
	return found[0], nil
}
