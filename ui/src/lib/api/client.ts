import type { ProblemBody } from './api';

/** How long a request may take before the station counts as unreachable, in ms. */
const requestTimeout = 8000;
/** For changes of people and passwords, in ms: other stations store them before the record does. */
const changeTimeout = 30_000;
/** For photos, in ms: they are a thousand times larger than other requests. */
const photoTimeout = 60_000;
/** How long an answer that comes line by line may be silent, in ms. It covers the upload, too. */
const silenceTimeout = 180_000;

/** The station refused the request. The body has the reason and, for a lost decision, the one that won. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly body: ProblemBody,
  ) {
    super(body.detail ?? body.title ?? `HTTP ${status}`);
  }
}

/** No answer: disconnected, timed out, or aborted. It carries none of the browser's words, which nobody should be shown. */
export class Unreachable extends Error {}

/** Client sends requests to the station that the feed has chosen, as the person signed in. */
export class Client {
  /** The readings that wait for a sign-in. A timer may ask for the same all night. */
  #held = new Map<string, Promise<unknown>>();

  constructor(
    private readonly base: () => string,
    private readonly token: () => string,
    /** Called when the station refuses the session. If it returns a promise, the request waits for that and is sent once more. */
    private readonly onUnauthorized: (reading: boolean, why?: Problem) => Promise<void> | undefined = () => undefined,
  ) {}

  /** Incidents in the answer have their long lists in pages, unless the station is older. */
  get<T>(path: string): Promise<T> {
    return this.#fetch<T>('GET', path, null, '', requestTimeout, read<T>, 'omit', { Prefer: 'return=minimal' });
  }

  /** Downloads a file. cut is called if the station had to leave out a part of the data. */
  file(path: string, cut: () => void = () => undefined): Promise<Blob> {
    return this.#ask('GET', path, undefined, (answer) => {
      if (answer.headers.get('Hive-Left-Out')) cut();
      return blobOf(answer);
    });
  }

  post<T>(path: string, body: unknown): Promise<T> {
    return this.#ask('POST', path, body, read<T>);
  }

  /** Changes people or their roles. */
  change<T>(path: string, body: unknown): Promise<T> {
    return this.#fetch<T>('POST', path, JSON.stringify(body), 'application/json', changeTimeout, read);
  }

  /** Sends a change of the county's record, and waits a while for it to be recorded or refused. */
  record<T>(path: string, body: unknown): Promise<T> {
    return this.#fetch<T>('POST', path, JSON.stringify(body), 'application/json', changeTimeout, read, 'omit', { Prefer: 'wait=10' });
  }

  /**
   * Sends credentials. The same-origin cookie identifies a browser that has signed in before, so that failed attempts by
   * strangers do not delay this person.
   */
  prove<T>(path: string, body: unknown): Promise<T> {
    return this.#fetch<T>('POST', path, JSON.stringify(body), 'application/json', changeTimeout, read, 'same-origin');
  }

  drop(path: string): Promise<unknown> {
    return this.#ask('DELETE', path, undefined, read<unknown>);
  }

  /** Uploads a photo or voice message and returns the hash by which actions refer to it. */
  async photo(photo: Blob): Promise<string> {
    const { sha256 } = await this.#fetch<{ sha256: string }>('POST', '/v1/media', photo, photo.type || 'image/jpeg', photoTimeout, read);
    return sha256;
  }

  /** Uploads a WAV file. */
  sound(path: string, wav: Blob): Promise<unknown> {
    return this.#fetch('POST', path, wav, 'audio/wav', photoTimeout, read<unknown>);
  }

  /** Reads what a station has to search its whole record for. */
  search<T>(path: string): Promise<T> {
    return this.#fetch('GET', path, null, '', changeTimeout, read<T>);
  }

  /** Downloads a workbook, which a station takes a while to write. */
  workbook(path: string): Promise<Blob> {
    return this.#fetch('GET', path, null, '', photoTimeout, blobOf);
  }

  /** Downloads a photo or voice message. */
  picture(hash: string): Promise<Blob> {
    return this.#fetch('GET', `/v1/media/${hash}`, null, '', photoTimeout, blobOf);
  }

  /** Uploads a large file, or a form with some, and reports the share sent so far. It has no timeout. */
  form<T>(path: string, form: FormData | File, onProgress: (share: number) => void, signal?: AbortSignal): Promise<T> {
    return new Promise((resolve, reject) => {
      // fetch reports no upload progress.
      const ask = new XMLHttpRequest();
      ask.open('POST', this.base() + path);
      ask.setRequestHeader('Accept', 'application/json');
      if (this.token()) ask.setRequestHeader('Authorization', `Bearer ${this.token()}`);
      ask.upload.onprogress = (e) => onProgress(e.loaded / Math.max(1, e.total));
      ask.onerror = ask.onabort = () => reject(new Unreachable());
      signal?.addEventListener('abort', () => ask.abort());
      ask.onload = () => {
        if (ask.status === 401) void this.onUnauthorized(false)?.catch(() => undefined);
        if (ask.status >= 200 && ask.status < 300) resolve(JSON.parse(ask.responseText) as T);
        else reject(new Problem(ask.status, problemOf(ask.responseText)));
      };
      ask.send(form);
    });
  }

  /** Sends a form whose answer is one line of JSON for each step, and reports each as it arrives. */
  async steps<T>(path: string, form: FormData, onStep: (step: T) => void): Promise<void> {
    const parse = async (answer: Response, alive: () => void): Promise<void> => {
      if (!answer.ok || !answer.body) throw new Problem(answer.status, problemOf(await answer.text()));
      const [reader, decoder] = [answer.body.getReader(), new TextDecoder()];
      let rest = '';
      for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
        alive();
        const lines = (rest + decoder.decode(piece.value, { stream: true })).split('\n');
        rest = lines.pop() ?? '';
        for (const line of lines) onStep(JSON.parse(line) as T);
      }
    };
    return this.#fetch('POST', path, form, '', silenceTimeout, parse);
  }

  /** Downloads a byte range. */
  piece(path: string, from: number, length: number): Promise<ArrayBuffer> {
    const parse = async (answer: Response): Promise<ArrayBuffer> => {
      if (answer.status === 206) return answer.arrayBuffer();
      // A 200 would return the whole file.
      throw new Problem(answer.status, answer.ok ? {} : problemOf(await answer.text()));
    };
    return this.#fetch('GET', path, null, '', requestTimeout, parse, 'omit', { Range: `bytes=${from}-${from + length - 1}` });
  }

  #ask<T>(method: string, path: string, body: unknown, parse: (answer: Response) => Promise<T>): Promise<T> {
    const text = body === undefined ? null : JSON.stringify(body);
    return this.#fetch<T>(method, path, text, text === null ? '' : 'application/json', requestTimeout, parse);
  }

  async #fetch<T>(
    method: string,
    path: string,
    body: BodyInit | null,
    type: string,
    within: number,
    parse: (a: Response, alive: () => void) => Promise<T>,
    credentials: RequestCredentials = 'omit',
    more: Record<string, string> = {},
  ): Promise<T> {
    const send = (): Promise<T> => this.#send(path, { method, body, credentials }, type ? { ...more, 'Content-Type': type } : more, within, parse);
    const token = this.token();
    try {
      return await send();
    } catch (e) {
      // A wrong password or code in the body has the same status.
      if (!(e instanceof Problem && e.status === 401) || e.body.where) throw e;
      const reading = method === 'GET';
      const signedIn = reading && this.token() && this.token() !== token ? Promise.resolve() : this.onUnauthorized(reading, e);
      if (!signedIn) throw e;
      if (!reading) return signedIn.then(send, () => Promise.reject(e));
      const key = JSON.stringify([path, more]);
      // With the same token it may have to wait again.
      const again = (): Promise<T> => (this.token() === token ? this.#fetch(method, path, body, type, within, parse, credentials, more) : send());
      const held = this.#held.get(key) ?? signedIn.finally(() => this.#held.delete(key)).then(again, () => Promise.reject(e));
      this.#held.set(key, held);
      return held as Promise<T>;
    }
  }

  async #send<T>(path: string, request: RequestInit, more: Record<string, string>, within: number, parse: (a: Response, alive: () => void) => Promise<T>): Promise<T> {
    const stop = new AbortController();
    let timer = setTimeout(() => stop.abort(), within);
    const alive = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => stop.abort(), within);
    };
    const headers: Record<string, string> = { Accept: 'application/json, image/jpeg, audio/wav', ...more };
    if (this.token()) headers['Authorization'] = `Bearer ${this.token()}`;
    try {
      // Nothing may stay in the browser's cache: the photo of a missing person is deleted with the alarm.
      const answer = await fetch(this.base() + path, { ...request, headers, signal: stop.signal, cache: 'no-store' });
      return await parse(answer, alive);
    } catch (e) {
      if (e instanceof Problem) throw e;
      throw new Unreachable();
    } finally {
      clearTimeout(timer);
    }
  }
}

async function read<T>(answer: Response): Promise<T> {
  const text = await answer.text();
  if (!answer.ok) throw new Problem(answer.status, problemOf(text));
  return (text ? JSON.parse(text) : {}) as T;
}

async function blobOf(answer: Response): Promise<Blob> {
  if (!answer.ok) throw new Problem(answer.status, problemOf(await answer.text()));
  return answer.blob();
}

function problemOf(text: string): ProblemBody {
  try {
    return JSON.parse(text) as ProblemBody;
  } catch {
    return {};
  }
}
