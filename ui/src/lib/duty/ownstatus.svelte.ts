import type { ClientFrame, Place, Point } from '../api/api';
import type { Travel } from '../geo/eta';
import { clock } from '../time/clock.svelte';
import { type Fix, freshFor, isCoarse, locates } from '../geo/fix';
import { distance } from '../geo/geo';
import { device, readJSON, tab, writeJSON } from '../browser/storage';

const followsKey = 'hive.follows';

/** Remembers that this device may follow its position, so that the page need not ask at each start. */
export const allowFollowing = (yes: boolean): void => writeJSON(device, followsKey, yes);

/** How often a position that still holds is confirmed to the station, in ms. */
const confirmEvery = 20_000;
/** A device finds its position every second. It is sent at most this often, in ms, unless it is off by more than so many metres. */
const [sendEvery, sendBeyond] = [5_000, 50];
/** How long a position set by hand is the place of what the person reports, in ms. */
const handHoldsFor = 10 * 60_000;
/** The largest accuracy and age that a station takes. */
const largest = 1_000_000;

/** The last position. time is by the device's clock, which is the only one that a page has when it loads. */
interface Last {
  point: Point;
  time: number;
  accuracy: number;
  byHand: boolean;
}

/** What OwnStatus needs of its desk. */
export interface Link {
  send(frame: ClientFrame): void;
  /** Whether the person is on the way to an alarm or there: then the position is shared also off duty. */
  underWay(): boolean;
  grids(): { place: Point }[];
}

/**
 * OwnStatus is this person's position and whether they are on duty. Geolocation needs a secure context; elsewhere the
 * person can set the position on the map.
 */
export class OwnStatus {
  duty = $state(true);
  /** How the person last chose to travel to an alarm. */
  travel = $state<Travel>();
  /** The device is asked for its position, whether or not it has answered. */
  following = $state(false);
  /** The next tap on the map sets the position. */
  placing = $state(false);
  /** Why the device gives no position; empty if it does, or if nobody asked. */
  trouble = $state<'' | 'insecure' | 'denied' | 'unavailable'>('');
  #last = $state.raw<Last>();
  #watch: number | undefined;
  /** The watch has given a position. */
  #answered = false;
  /** The watch has given the last position, and would have told of a move since. */
  #watched = false;
  /** The station takes a position's accuracy and age. */
  #detailed = false;
  #timer?: ReturnType<typeof setInterval>;
  #sent: Last | undefined;
  /** Runs from a position that was sent until the next one may be. */
  #pause: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly key: string,
    private readonly link: Link,
  ) {
    this.#last = readJSON<Last | undefined>(tab, `${key}.last`, undefined);
    this.duty = readJSON<boolean>(device, `${key}.duty`, true);
    this.travel = readJSON<Travel | undefined>(device, `${key}.travel`, undefined);
  }

  setTravel(travel: Travel): void {
    this.travel = travel;
    writeJSON(device, `${this.key}.travel`, travel);
  }

  /** The device's last position says nothing. The station is sent it all the same, so that it counts the person at home. */
  readonly lost = $derived.by(() => this.#last !== undefined && !locates(this.#last.point, this.#last.accuracy, this.link.grids()));

  /** The last position, however old. */
  get fix(): Fix | undefined {
    const last = this.lost ? undefined : this.#last;
    return last && { at: clock.now - (Date.now() - last.time), accuracy: last.accuracy, by_hand: last.byHand };
  }

  /** Where the person is now; undefined if that is unknown, or the last position is too old to say. */
  readonly at = $derived.by<Point | undefined>(() => {
    const fix = this.fix;
    return fix && clock.now - Number(fix.at) <= (fix.by_hand ? handHoldsFor : freshFor) ? this.#last?.point : undefined;
  });

  /** Where the person is now, if it is exact enough to count distances and minutes from. */
  readonly exact = $derived.by<Point | undefined>(() => (this.fix && !isCoarse(this.fix) ? this.at : undefined));

  /** The position as an incident's place. The accuracy widens the first ring: indoors it may be a kilometre. */
  get place(): Place | undefined {
    const radius = this.#last?.accuracy ?? 0;
    return this.at ? { ...this.at, ...(radius ? { radius } : {}) } : undefined;
  }

  /** The point by which the station chooses alarms for this person: better an old one than the home station. */
  get lastPoint(): Point | undefined {
    return this.#wanted() && !this.lost ? this.#last?.point : undefined;
  }

  /** Follows the device if the person has allowed it before, and keeps the station's copy fresh. */
  start(): void {
    this.#timer = setInterval(this.#check, confirmEvery);
    document.addEventListener('visibilitychange', this.#check);
    this.#check();
  }

  stop(): void {
    clearInterval(this.#timer);
    clearTimeout(this.#pause);
    this.#pause = undefined;
    document.removeEventListener('visibilitychange', this.#check);
    this.#unwatch();
  }

  /** A station has welcomed the page. Its hello could not say how old and exact the position is. */
  welcomed(detailed: boolean): void {
    this.#detailed = detailed;
    if (detailed) this.#send();
  }

  setDuty(duty: boolean): void {
    this.duty = duty;
    writeJSON(device, `${this.key}.duty`, duty);
    this.#check();
  }

  /** A tap on the map sets the position only after the person asked for that. It then holds until follow is called. */
  tapped(point: Point): void {
    if (!this.placing) return;
    this.placing = false;
    this.trouble = '';
    this.#unwatch();
    allowFollowing(false);
    this.#put({ point, accuracy: 0, byHand: true });
  }

  /** Asks the device for its position, and follows it from now on. It returns at once. */
  follow(): void {
    this.placing = false;
    if (!window.isSecureContext || !('geolocation' in navigator)) {
      this.trouble = 'insecure';
      return;
    }
    if (this.#watched) return;
    this.#unwatch();
    allowFollowing(true);
    this.following = true;
    this.#watch = navigator.geolocation.watchPosition(
      ({ coords }) => {
        this.trouble = '';
        this.#watched = this.#answered = true;
        this.#put({ point: { lon: coords.longitude, lat: coords.latitude }, accuracy: Math.round(coords.accuracy || 0), byHand: false });
      },
      (e) => {
        this.#watched = false;
        this.trouble = e.code === e.PERMISSION_DENIED ? 'denied' : 'unavailable';
        if (this.trouble === 'denied') this.#unwatch();
      },
      { enableHighAccuracy: true, maximumAge: 10_000 },
    );
  }

  /**
   * A watch reports only changes, so its silence confirms the position. That does not hold while the page is hidden or
   * the phone sleeps: then a new watch has to find the position again.
   */
  readonly #check = (): void => {
    const slept = this.#watched && Date.now() - (this.#last?.time ?? 0) > 3 * confirmEvery;
    if (slept || !this.#wanted()) this.#unwatch();
    if (document.visibilityState === 'hidden') this.#watched = false;
    else if (this.#watched && this.#last) this.#put(this.#last);
    else if (this.#wanted() && this.trouble !== 'denied' && readJSON<boolean>(device, followsKey, false)) this.#resume();
  };

  /** A watch that still waits for its first position, or for the person's permission, is left alone. */
  #resume(): void {
    if (this.#watch === undefined || this.#answered) this.follow();
  }

  #wanted(): boolean {
    return this.duty || this.link.underWay();
  }

  #unwatch(): void {
    if (this.#watch !== undefined) navigator.geolocation.clearWatch(this.#watch);
    this.#watch = undefined;
    this.following = this.#watched = this.#answered = false;
  }

  #put(last: Omit<Last, 'time'>): void {
    this.#last = { ...last, time: Date.now() };
    writeJSON(tab, `${this.key}.last`, this.#last);
    const sent = this.#sent;
    const small = sent && sent.byHand === last.byHand && distance(sent.point, last.point) + Math.abs(sent.accuracy - last.accuracy) <= sendBeyond;
    if (this.#pause === undefined || !small) this.#send();
  }

  #send(): void {
    if (!this.#last || !this.#wanted()) return;
    this.#sent = this.#last;
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => {
      this.#pause = undefined;
      if (this.#last !== this.#sent) this.#send();
    }, sendEvery);
    const { point, time, accuracy, byHand } = this.#last;
    const age = Math.max(0, Math.floor((Date.now() - time) / 1000));
    const details = { accuracy: Math.min(accuracy, largest), age: Math.min(age, largest), by_hand: byHand };
    this.link.send({ type: 'position', place: point, ...(this.#detailed ? details : {}) });
  }
}
