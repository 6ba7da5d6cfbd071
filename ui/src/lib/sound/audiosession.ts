// An iPhone (iOS 16.4 and later) lets a tone pass its silent switch only in an audio session of the type playback, and
// refuses the microphone in such a session.

let sounds = false;
let recordings = 0;

function setType(): void {
  const session = (navigator as { audioSession?: { type: string } }).audioSession;
  if (session) session.type = recordings ? 'play-and-record' : sounds ? 'playback' : 'auto';
}

/** The page plays alarms from now on. */
export function passSilentSwitch(): void {
  sounds = true;
  setType();
}

/** Allows the microphone until the returned function is called. */
export function allowRecording(): () => void {
  let over = false;
  recordings++;
  setType();
  return () => {
    if (!over) recordings--;
    over = true;
    setType();
  };
}
