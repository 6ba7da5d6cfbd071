package client_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// A kiosk raises an alert; a volunteer's phone sounds, and she accepts.
func Example() {
	url, stop, err := startStation() // or run hive demo, and use http://127.0.0.1:8080
	if err != nil {
		log.Fatal(err)
	}
	defer stop()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()

	station := client.New(url, client.Options{})
	kiosk, err := station.As(ctx, api.SignInForm{Kiosk: true})
	if err != nil {
		log.Fatal(err)
	}
	lin, err := station.As(ctx, api.SignInForm{Person: "vol-lin"})
	if err != nil {
		log.Fatal(err)
	}
	raised, err := kiosk.WithWait(10*time.Second).Raise(ctx, api.RaiseRequest{ID: "first", Category: "fire"})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("recorded:", raised.Kept.Recorded)

	done := errors.New("done")
	err = client.NewFeed("phone-of-lin", client.FeedOptions{}).Run(ctx, lin, func(f client.Frame) error {
		if f.Type != "alarm" {
			return nil
		}
		fmt.Println("alarm, wave", f.Wave)
		if _, err := lin.WithWait(10*time.Second).Do(ctx, f.Incident, client.Action{Body: &alerts.Responded{Step: alerts.KindAccepted}}); err != nil {
			return err
		}
		return done
	})
	if !errors.Is(err, done) {
		log.Fatal(err)
	}

	incident, err := kiosk.Incident(ctx, raised.Incident)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("coming:", incident.Coming)
	// Output:
	// recorded: true
	// alarm, wave 1
	// coming: 1
}
