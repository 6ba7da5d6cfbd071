import { untrack } from 'svelte';
import type { Shown } from '../../lib/api/api';
import { framed } from '../../lib/browser/framed';
import { tab } from '../../lib/browser/storage';
import type { Desk } from '../../lib/desk/desk.svelte';
import { numberOf } from '../../lib/incident/number';
import { ReadQuestions, type ReadReason } from '../../lib/incident/reads';
import type { Item } from '../../lib/outbox/item';
import { takeOwnCall } from './owncall';
import { inOrder, isWaitingAlarm } from './queue';

const storedAs = 'hive.dispatch.selected';

/** Selection is the incident that the desk shows. Make it while a component is initialised. */
export class Selection {
  id = $state<string>();
  /** The call form stands in place of the selected incident. */
  calling = $state(false);
  /** The sealed incident that is shown once somebody says why he opens it. */
  #sealedID = $state<string>();
  /** The alert raised here last: selected once a station has accepted it, unless something else was selected meanwhile. */
  #raised = $state<Item>();
  #submitting = $state(false);
  readonly #questions = new ReadQuestions();

  readonly asksWhy = $derived(this.id !== undefined && this.id === this.#sealedID);
  readonly incident = $derived.by(() => (this.id && !this.asksWhy ? this.desk.county.incidents.get(this.id) : undefined));

  /** changed is called before another incident is shown. */
  constructor(
    private readonly current: () => Desk,
    private readonly changed: () => void,
  ) {
    this.#keepAcrossReloads();
    this.#followRaised();
    this.#followMerges();
    this.#takeNewAlarms();
  }

  /** The desk is replaced when another person takes over. */
  private get desk(): Desk {
    return this.current();
  }

  select(id: string, why?: ReadReason): void {
    this.#raised = undefined;
    this.changed();
    this.#show(id, why);
  }

  /** Selects the incident that an alert becomes. */
  follow(item: Promise<Item>): void {
    this.id = undefined; // no shortcut may act on the previous selection
    this.#submitting = true;
    void item.then((raised) => (this.#raised = raised)).finally(() => (this.#submitting = false));
  }

  #show(id: string, why?: ReadReason): void {
    const { county, client, session } = this.desk;
    const incident = county.incidents.get(id);
    this.id = id;
    this.#sealedID = !why && this.#questions.asks(incident, county.category(incident?.category ?? ''), session.person?.id) ? id : undefined;
    if (this.#sealedID) return;
    this.#questions.opened(id);
    // Frames carry less than the full timeline and receipts.
    void county.loadIncident(client, id, why).catch(() => undefined);
    void county.loadDeliveryStatus(client, id).catch(() => undefined);
  }

  /** It waits for the incident and its category, which say whether a reason must be asked for. */
  #keepAcrossReloads(): void {
    let before = tab.read(storedAs);
    // Frames carry no closed incidents, and an ending must stay in reach to be taken back.
    $effect(() => {
      const { county, client, feed } = this.desk;
      if (feed.state === 'up' && before && !untrack(() => county.incidents.has(before ?? ''))) void county.loadByNumber(client, numberOf(before)).catch(() => undefined);
    });
    $effect(() => {
      const incident = before && !this.id ? this.desk.county.incidents.get(before) : undefined;
      if (incident && this.desk.county.category(incident.category)) untrack(() => this.#show(incident.id));
      if (this.id) {
        before = null;
        tab.write(storedAs, this.id);
      } else if (!before) tab.drop(storedAs);
    });
  }

  #followRaised(): void {
    $effect(() => {
      const incident = this.desk.county.incidents.get(this.#raised?.incident ?? '');
      if (!incident) return;
      untrack(() => {
        takeOwnCall(this.desk, incident);
        this.select(incident.merged_into ?? incident.id);
      });
    });
  }

  /** An incident that was merged earlier can still be opened. */
  #followMerges(): void {
    let unmergedID: string | undefined;
    $effect(() => {
      const into = this.incident?.merged_into;
      if (into && this.id === unmergedID) untrack(() => this.select(into));
      unmergedID = into ? undefined : this.incident?.id;
    });
  }

  /** Opening a sealed incident is recorded, so only a person does that. The start page's small desk shows whatever there is. */
  #takeNewAlarms(): void {
    const county = $derived(this.desk.county);
    const isUnsealed = (i: Shown): boolean => !i.sealed && !county.category(i.category)?.sealed;
    let known = new Set<string>();
    $effect(() => {
      if (this.calling || this.#submitting || county.categories.length === 0) return;
      const alarms = [...county.incidents.values()].filter((i) => framed || (isWaitingAlarm(i) && isUnsealed(i)));
      const [first] = alarms.filter((i) => !known.has(i.id)).sort(inOrder);
      known = new Set(alarms.map((i) => i.id));
      untrack(() => first && !this.id && !this.#raised && this.#show(first.id));
    });
  }
}
