import type { ServerFrame, Shown } from './api';

type Patch = Extract<ServerFrame, { type: 'patch' }>;
type Step = Patch['patch'][number];

/** The fields that every patch replaces, also by their absence. The type checker demands each of them. */
const viewersFields: Record<keyof Patch['incident'], true> = {
  id: true, waiting: true, caller: true, may: true, numbers: true, undo: true, undoing: true, kept_description: true,
};

/** Bases are the incidents and the list of stations as one connection has sent them, which its patch frames build on. */
export class Bases {
  readonly #incidents = new Map<string, Shown>();
  #stations: ServerFrame | undefined;

  /** The whole frame that a patch stands for, and any other frame as it is; undefined if the patch does not fit. */
  expand(frame: ServerFrame): ServerFrame | undefined {
    if (frame.type === 'stations') this.#stations = frame;
    if (frame.type === 'stations_patch') return (this.#stations = patched(this.#stations, frame.patch));
    if (frame.type === 'incident') this.#incidents.set(frame.incident.id, frame.incident);
    if (frame.type === 'withdrawn') this.#incidents.delete(frame.incident);
    if (frame.type !== 'patch') return frame;
    const { patch, ...rest } = frame;
    const changed = patched(this.#incidents.get(frame.incident.id), patch);
    if (!changed) return undefined;
    const incident = { ...(without(changed, ...Object.keys(viewersFields)) as Shown), ...frame.incident };
    this.#incidents.set(incident.id, incident);
    return { ...rest, type: 'incident', incident };
  }
}

const patched = <T>(base: T | undefined, patch: Step[]): T | undefined =>
  base && (patch.reduce<unknown>((v, step) => applied(v, keysOf(step.path), step), base) as T | undefined);

const without = (of: object, ...keys: string[]): object => Object.fromEntries(Object.entries(of).filter(([key]) => !keys.includes(key)));

const keysOf = (pointer: string): string[] => pointer.split('/').slice(1).map((key) => key.replace(/~1/g, '/').replace(/~0/g, '~'));

/**
 * A value after one operation, or undefined if that does not fit it. What does not change stays the same object, so that
 * screens do not draw it again.
 */
function applied(value: unknown, [key, ...deeper]: string[], step: Step): unknown {
  if (key === undefined) return step.op === 'replace' ? step.value : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  const op = deeper.length ? 'replace' : step.op;
  const has = Object.prototype.hasOwnProperty.call(value, key);
  if (!has && op !== 'add') return undefined;
  const inner = op === 'replace' ? applied((value as Record<string, unknown>)[key], deeper, step) : step.value;
  if (op !== 'remove' && inner === undefined) return undefined;
  if (!Array.isArray(value)) return op === 'remove' ? without(value, key) : { ...value, [key]: inner };
  if (!/^\d+$/.test(key) || Number(key) > value.length) return undefined;
  const list = (value as unknown[]).slice();
  list.splice(Number(key), op === 'add' ? 0 : 1, ...(op === 'remove' ? [] : [inner]));
  return list;
}
