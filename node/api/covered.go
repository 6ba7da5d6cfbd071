package api

// CoveredGround is a page of the ground that the searchers of an alarm have walked.
type CoveredGround struct {
	Blocks []byte `json:"blocks,omitempty" doc:"squares to add to those that you hold"`
	Cursor string `json:"cursor" doc:"send it as after with the next request"`
	Anew   bool   `json:"anew,omitempty" doc:"the reading starts from the beginning: first drop what you hold"`
	More   bool   `json:"more,omitempty" doc:"ask again at once"`
	Full   bool   `json:"full,omitempty" doc:"the limit for one alarm is reached, and further ground may be missing"`
}

// WalkedGround is ground that a searcher adds.
type WalkedGround struct {
	Blocks []byte `json:"blocks,omitempty" doc:"absent: only asks whether the station still has what you sent"`
}

// WalkedReceipt answers WalkedGround.
type WalkedReceipt struct {
	KeptIn string `json:"kept_in" doc:"when this changes, the station may have lost what you sent before: send it all again"`
}
