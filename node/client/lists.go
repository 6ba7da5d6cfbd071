package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"mime/multipart"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// CheckList returns what an xlsx, xls, et or CSV file would change. kind is people or stations.
func (c *Client) CheckList(ctx context.Context, kind string, file []byte, choices api.ListChoices) (preview api.ListPreview, _ error) {
	form, err := listForm(file, choices)
	if err != nil {
		return preview, err
	}
	err = c.Post(ctx, "/v1/lists/"+kind+"/check", form, &preview)
	return preview, err
}

// ApplyList applies a list; choices has the Confirm of its preview. It calls report for each step, and returns nil once the
// list is finished. After a *api.Problem nothing was changed; after another error, checking the list again shows what is left.
func (c *Client) ApplyList(ctx context.Context, kind string, file []byte, choices api.ListChoices, report func(api.ListProgress)) error {
	form, err := listForm(file, choices)
	if err != nil {
		return err
	}
	req, err := c.newRequest(ctx, http.MethodPost, "/v1/lists/"+kind, form)
	if err != nil {
		return err
	}
	res, err := c.http.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	body := io.LimitReader(res.Body, maxResponse)
	if res.StatusCode >= http.StatusMultipleChoices {
		text, err := io.ReadAll(body)
		return errors.Join(refusal(req, res, text), err)
	}
	for lines := json.NewDecoder(body); ; {
		var step api.ListProgress
		if err := lines.Decode(&step); err != nil {
			return alerts.Mistakef("导入期间连接中断（%v）", "the connection was lost while the list was applied (%v)", err)
		}
		report(step)
		if step.Failed != nil {
			return &alerts.Mistake{Text: *step.Failed}
		}
		if step.Finished {
			return nil
		}
	}
}

func listForm(file []byte, choices api.ListChoices) (Upload, error) {
	text, err := json.Marshal(choices)
	if err != nil {
		return Upload{}, err
	}
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	if err := form.WriteField("choices", string(text)); err != nil {
		return Upload{}, err
	}
	part, err := form.CreateFormFile("file", "list")
	if err == nil {
		_, err = part.Write(file)
	}
	return Upload{form.FormDataContentType(), &body}, errors.Join(err, form.Close())
}
