import type { Bulletin, BulletinItem } from '../lib/api/api';
import { Problem } from '../lib/api/client';
import { clock } from '../lib/time/clock.svelte';
import type { Desk } from '../lib/desk/desk.svelte';
import { poll } from '../lib/time/poll';

/** How often a page asks again, in ms. A phone pays for its traffic. */
const every = { kiosk: 10_000, other: 30_000 };

/**
 * VillagePage keeps a village's notices and answered proposals up to date while the page is in sight. It keeps them when the link
 * is lost, and is empty at an older station. Create it while a component initialises.
 */
export class VillagePage {
  #loaded = $state.raw<{ of: string; bulletin: Bulletin }>();
  #asked = 0;

  /** village returns the id of its station; empty: nothing is loaded. manage also asks what this person may post and withdraw. */
  constructor(
    private readonly desk: () => Desk,
    private readonly village: () => string,
    private readonly manage = false,
  ) {
    const id = $derived(village());
    $effect(() => {
      if (!id || desk().feed.state !== 'up') return;
      return poll(() => this.load(), desk().page === 'kiosk' ? every.kiosk : every.other);
    });
  }

  async load(): Promise<void> {
    const [of, turn] = [this.village(), ++this.#asked];
    if (!of) return;
    try {
      const bulletin = await this.desk().client.get<Bulletin>(`/v1/bulletins/${of}${this.manage ? '?manage=true' : ''}`);
      if (turn === this.#asked) this.#loaded = { of, bulletin };
    } catch (e) {
      if (turn === this.#asked && e instanceof Problem && [403, 404].includes(e.status)) this.#loaded = undefined;
    }
  }

  get #bulletin(): Bulletin | undefined {
    return this.#loaded?.of === this.village() ? this.#loaded.bulletin : undefined;
  }

  get notices(): BulletinItem[] {
    return standing(this.#bulletin?.notices);
  }

  get proposals(): BulletinItem[] {
    return standing(this.#bulletin?.proposals);
  }

  get empty(): boolean {
    return !this.notices.length && !this.proposals.length;
  }

  /** Within how many days a new proposal is answered; 0: nothing can be promised. */
  get answerDays(): number {
    return Math.ceil((this.#bulletin?.answer_within ?? 0) / 86_400);
  }

  /** Where this person may post notices; they stay while another village is being loaded. */
  get villages(): NonNullable<Bulletin['villages']> {
    return this.#loaded?.bulletin.villages ?? [];
  }
}

/** An item ends on time also while no station answers. */
const standing = (items: BulletinItem[] = []): BulletinItem[] => items.filter((item) => Date.parse(item.until) > clock.now);
