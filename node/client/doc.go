// Package client talks to one station through its public API: requests with a [Client], the live feed with a [Feed].
//
// A volunteer's phone that accepts every alarm, in the demo county:
//
//	station := client.New("http://127.0.0.1:8080", client.Options{})
//	me, err := station.As(ctx, api.SignInForm{Person: "vol-lin"})
//	if err != nil {
//		return err
//	}
//	feed := client.NewFeed("phone-of-lin", client.FeedOptions{})
//	return feed.Run(ctx, me, func(f client.Frame) error {
//		if f.Type != "alarm" {
//			return nil
//		}
//		_, err := me.Do(ctx, f.Incident, client.Action{Body: &alerts.Responded{Step: alerts.KindAccepted}})
//		return err
//	})
//
// A station's refusal is an [*api.Problem]. After any other error the outcome is unknown. The client never repeats a
// change by itself: give the alert or action an id and send it again, to any station.
//
// The package knows nothing of a station's insides. A [Frame] must keep the bytes that the station sent: the checks for
// leaks read those, because a decoded type would hide a field that should not be there.
package client
