package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// confirmUnrung prints who loses a push address by a change of a person. Only a terminal is asked whether to go on, and a failed
// preview stops nothing: a stolen phone has to go all the same.
func (c *remote) confirmUnrung(ctx context.Context, to console, who alerts.PersonID, change api.UnrungRequest) error {
	var lost api.UnrungResponse
	err := c.post(ctx, "/v1/people/"+string(who)+"/unrung", change, &lost)
	if p := (*api.Problem)(nil); errors.As(err, &p) && p.Status < http.StatusInternalServerError {
		return nil // a kiosk, an older station, or a refusal that the change itself will get
	}
	printUnrung(to, lost.People, err)
	if !slices.ContainsFunc(lost.People, func(u api.Unrung) bool { return u.Person != who || change.End == nil }) {
		return nil
	}
	return askToGoOn(to)
}

// confirmUnrungWithout is confirmUnrung for the expulsion of a station.
func confirmUnrungWithout(ctx context.Context, to console, dir string, s alerts.StationID) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	var lost []api.Unrung
	var atHome int
	at, err := node.OpenOperator(dir)
	if err == nil {
		lost, atHome, err = at.UnrungWithout(ctx, s)
	}
	fmt.Fprintln(to.err, say("请留意：在该站登记的手机将不能再登录", "Phones that were enrolled at that station will no longer sign in."))
	if atHome > 0 {
		fmt.Fprintln(to.err, say("该站有 %d 人可能要重新登记：hive people invite 姓名", "Up to %d of its people may have to enrol again: hive people invite NAME", atHome))
	}
	printUnrung(to, lost, err)
	if len(lost) == 0 {
		return nil
	}
	return askToGoOn(to)
}

func printUnrung(to console, lost []api.Unrung, err error) {
	if err != nil {
		fmt.Fprintln(to.err, say("注意：没能查到谁会因此收不到推送：%v", "could not check who will no longer be rung: %v", err))
	}
	if len(lost) == 0 {
		return
	}
	fmt.Fprintln(to.err, say("请留意：这些人的推送地址将作废", "WARNING: these people lose a push address"))
	for _, u := range lost {
		fmt.Fprintln(to.err, "  "+asLine(inLanguage(u.What)))
	}
	fmt.Fprintln(to.err, say("还要叫到的人，请重新设置锁屏响铃：hive people invite 姓名 --ntfy", "Those who are still to be rung need a new one: hive people invite NAME --ntfy"))
}

func askToGoOn(to console) error {
	ask := newPrompter(to)
	if !ask.interactive {
		return nil
	}
	if yes, err := ask.confirm(say("继续吗？", "Go on?")); err != nil || !yes {
		return errors.Join(alerts.Mistakef("没有做任何更改", "nothing was changed"), err)
	}
	return nil
}
