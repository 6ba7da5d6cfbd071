package month

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"maps"

	"hivemesh/alerts"
	"hivemesh/node/client"
)

// photoSide is the side in pixels of the generated images, which have room for a photo's name.
const photoSide = 8

// uploadPhotos uploads the photos of an action first, as every page does. The script names photos; each name gives a
// different image.
func uploadPhotos(ctx context.Context, c *client.Client, form map[string]any) error {
	given, _ := form["evidence"].([]any)
	var list []any
	for _, one := range given {
		e, ok := one.(map[string]any)
		name, named := e["sha256"].(string)
		if ok && named && e["kind"] == "photo" {
			e = maps.Clone(e)
			hash, err := uploadPhoto(ctx, c, name)
			if err != nil {
				return err
			}
			e["sha256"] = hash
			one = e
		}
		list = append(list, one)
	}
	if list != nil {
		form["evidence"] = list
	}
	return nil
}

func uploadPhoto(ctx context.Context, c *client.Client, name string) (alerts.Hash, error) {
	picture := image.NewGray(image.Rect(0, 0, photoSide, photoSide))
	copy(picture.Pix, name)
	var file bytes.Buffer
	if err := png.Encode(&file, picture); err != nil {
		return alerts.Hash{}, err
	}
	return c.UploadMedia(ctx, "image/png", file.Bytes())
}
