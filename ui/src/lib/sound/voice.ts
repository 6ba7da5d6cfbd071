import { allowRecording } from './audiosession';

// Voice messages as stations store them: WAV of 8000 samples a second, 16 bits, one channel.

/** The longest voice message in seconds. */
export const maxVoice = 60;
/** The data format from which on a station knows voice messages. */
export const formatVoice = 12;
const rate = 8000;
const header = 44;

/**
 * Turns what a microphone recorded, or a chosen file, into such a WAV; what is longer than longest seconds is cut. It throws if
 * the browser cannot decode the sound, or if there is none.
 */
export async function toVoice(recorded: Blob, longest = maxVoice): Promise<Blob> {
  const raw = await recorded.arrayBuffer();
  // An offline context decodes without the speakers, and resamples to its own rate.
  const sound = await new OfflineAudioContext(1, 1, rate).decodeAudioData(raw);
  const length = Math.min(Math.floor(sound.duration * rate), longest * rate);
  const mixer = new OfflineAudioContext(1, Math.max(1, length), rate); // one channel: it mixes the others into it
  const source = mixer.createBufferSource();
  source.buffer = sound;
  source.connect(mixer.destination);
  source.start();
  const mixed = (await mixer.startRendering()).getChannelData(0);
  if (!length) throw new Error('no sound');
  return wavOf(mixed);
}

/** Writes samples from -1 to 1 as WAV. */
export function wavOf(samples: Float32Array): Blob {
  const out = new DataView(new ArrayBuffer(header + 2 * samples.length));
  const text = (at: number, s: string): void => [...s].forEach((c, k) => out.setUint8(at + k, c.charCodeAt(0)));
  text(0, 'RIFF');
  out.setUint32(4, header - 8 + 2 * samples.length, true);
  text(8, 'WAVEfmt ');
  out.setUint32(16, 16, true);
  out.setUint16(20, 1, true); // PCM
  out.setUint16(22, 1, true);
  out.setUint32(24, rate, true);
  out.setUint32(28, 2 * rate, true);
  out.setUint16(32, 2, true);
  out.setUint16(34, 16, true);
  text(36, 'data');
  out.setUint32(40, 2 * samples.length, true);
  samples.forEach((s, k) => out.setInt16(header + 2 * k, Math.round(Math.max(-1, Math.min(1, s)) * 0x7fff), true));
  return new Blob([out], { type: 'audio/wav' });
}

/** Recorder records from the microphone, for at most maxVoice seconds. */
export class Recorder {
  /** Whether this page may use the microphone itself: only in a secure context. */
  static readonly possible = typeof MediaRecorder !== 'undefined' && Boolean(globalThis.navigator?.mediaDevices);

  private constructor(
    private readonly stream: MediaStream,
    private readonly recorder: MediaRecorder,
    private readonly restoreAudio: () => void,
    /** What was recorded, once it is over. */
    readonly done: Promise<Blob>,
  ) {}

  /** Asks for the microphone and starts. It throws if the person or the device refuses. */
  static async start(): Promise<Recorder> {
    const restoreAudio = allowRecording();
    try {
      const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
      const recorder = new MediaRecorder(stream);
      const pieces: Blob[] = [];
      recorder.ondataavailable = (e) => pieces.push(e.data);
      const done = new Promise<Blob>((resolve) => {
        recorder.onstop = () => resolve(new Blob(pieces, { type: recorder.mimeType }));
      });
      recorder.start();
      return new Recorder(stream, recorder, restoreAudio, done);
    } catch (e) {
      restoreAudio();
      throw e;
    }
  }

  stop(): void {
    if (this.recorder.state !== 'inactive') this.recorder.stop();
    for (const t of this.stream.getTracks()) t.stop(); // the browser's mark for an open microphone goes off
    this.restoreAudio();
  }
}
