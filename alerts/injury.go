package alerts

// injury is the result of hurt.
type injury struct {
	told Hash
	is   bool
}

// hurt reports whether the latest answer of any of an incident's reports says that somebody is hurt, and returns its event. That
// holds under another category too, and after the public answers were deleted. Only a no takes it back.
func hurt(i *Incident) (told Hash, is bool) {
	if known := i.Facts.injury; known != nil {
		return known.told, known.is
	}
	if ShowsInjury(i) {
		return i.Facts.described[askHurt].event, true
	}
	denied := i.Facts.described[askHurt].answer == answerNo
	for _, report := range append([]*Incident{i}, i.MergedIncidents...) {
		by := "" // the question whose answer says so
		for k := range report.Log {
			l := &report.Log[k]
			if !l.Verdict.Accepted() {
				continue
			}
			switch b := l.Event.Body.(type) {
			case *Corrected:
				if b.Hurt && by == "" && !denied {
					by, told = askHurt, *b.Upon
				}
			case *Asked:
				if b.Answers[by] == answerNo || b.Answers[askHurt] == answerNo {
					by = ""
				}
				if q := saysHurt(b.Answers); q != "" {
					by, told = q, l.Event.ID
				}
			}
		}
		if by != "" {
			return told, true
		}
	}
	return Hash{}, false
}

// saysHurt returns the first question whose answer says that somebody is hurt, or "".
func saysHurt(answers map[string]string) (first string) {
	for q, a := range answers {
		if (a == askHurt || q == askHurt && a == answerYes) && (first == "" || q < first) {
			first = q
		}
	}
	return first
}

// ShowsInjury reports whether a public answer, which everybody who is called reads on the clue card, says that somebody is hurt.
func ShowsInjury(i *Incident) bool {
	return i.Description != nil && i.Description.Answers[askHurt] == answerYes
}

// Dangerous reports whether an answer says that it is still dangerous at the place of an open alarm.
func Dangerous(i *Incident) bool {
	return i.AlarmOpen() && (i.GuidedAnswers[askDanger] == answerYes || i.Description != nil && i.Description.Answers[askDanger] == answerYes)
}
