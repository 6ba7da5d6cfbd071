import type { Action, Category, Conversation, Shown } from '../../lib/api/api';
import { servicesFor, type Service } from '../../lib/county/services';
import type { Desk } from '../../lib/desk/desk.svelte';
import type { Item } from '../../lib/outbox/item';
import { mayMessage, outgoing, ownConversation, withOutgoing } from '../../lib/talk/conversation.svelte';
import { onItsWay, ownRequests, waiting } from '../../lib/talk/endrequests';
import { callsNobody, isOver } from './headline';
import { callsOf, isSettled, secondLeads, withResponders } from './press';
import type { Call, Visit } from './visit.svelte';

/** What a receipt is opened for: a report that was raised here, or one that was looked up by its number. */
export interface Subject {
  id?: string | undefined;
  item?: Item | undefined;
  call?: Call | undefined;
}

/** Reported is a report as its reporter knows it: what the station shows, and what this page has sent since. */
export class Reported {
  constructor(
    readonly desk: Desk,
    readonly visit: Visit,
    private readonly subject: () => Subject,
  ) {}

  get call(): Call | undefined {
    return this.subject().call;
  }

  get first(): Shown | undefined {
    return this.desk.county.incidents.get(this.subject().id ?? '');
  }

  /** The alert that the answer to the red button's question has raised. */
  get secondCall(): Call | undefined {
    return this.call && this.visit.secondOf(this.call);
  }

  get second(): Shown | undefined {
    return this.secondCall && this.visit.shownOf(this.secondCall);
  }

  get swapped(): boolean {
    return secondLeads(this.first, this.second);
  }

  /** The incident that the buttons act on. */
  get incident(): Shown | undefined {
    return this.swapped ? this.second : this.first;
  }

  /** The other incident of the same press of the red button. */
  get other(): Shown | undefined {
    return this.swapped ? this.first : this.second;
  }

  /** Empty until a station has the report. */
  get id(): string {
    return this.incident?.id ?? this.subject().id ?? '';
  }

  get item(): Item | undefined {
    return this.swapped ? this.secondCall && this.visit.itemOf(this.secondCall) : this.subject().item;
  }

  /** The incident that this one was merged into, if it is loaded. */
  get into(): Shown | undefined {
    return this.desk.county.incidents.get(this.incident?.mine?.merged_into ?? '');
  }

  /** The incident that responders come to. */
  get worked(): Shown | undefined {
    return withResponders(this.into ?? this.incident, this.other);
  }

  get category(): Category | undefined {
    const { call, incident } = this;
    return this.desk.county.category((call?.led ? call.category : (incident?.category ?? call?.category)) ?? '');
  }

  get alarm(): boolean {
    return this.category?.alarm !== false;
  }

  get closed(): boolean {
    return Boolean(this.incident && isOver(this.incident));
  }

  /** Whether it is an alarm that has not ended. */
  get ringing(): boolean {
    return this.alarm && !this.closed && ((this.into ?? this.incident)?.alarm.open !== false || callsNobody(this.incident, this.item));
  }

  /** Whoever finds a receipt open must not rate the work. */
  get locked(): boolean {
    return Boolean(this.call?.left) && this.closed;
  }

  /** Calls to emergency numbers, with those that are still on their way to the station. */
  get called(): ReturnType<typeof callsOf> {
    return callsOf([this.first, this.second], this.desk.outbox.items);
  }

  get uncalled(): Service[] {
    const second = this.secondCall && !isSettled(this.second) ? this.desk.county.category(this.secondCall.category) : undefined;
    return servicesFor([second, this.category]).filter((s) => !this.called.some((c) => c.service === s));
  }

  /** The actions that this page has sent to the incident, also refused ones. */
  get items(): (Item & { body: Action })[] {
    const { id } = this;
    return this.desk.outbox.items.filter((x): x is Item & { body: Action } => id !== '' && x.path.includes(id) && 'kind' in x.body);
  }

  get sent(): Action[] {
    return this.items.filter((x) => x.state !== 'refused').map((x) => x.body);
  }

  /** The answers to the category's questions. */
  get answers(): Record<string, string> {
    const known = { ...this.incident?.told, ...this.incident?.description?.answers };
    return this.sent.reduce((all, b) => (b.kind === 'described' || b.kind === 'asked' ? { ...all, ...b.answers } : all), known);
  }

  get way(): { heading?: string; travel?: string } {
    return this.sent.flatMap((b) => (b.kind === 'way_given' ? [b] : [])).pop() ?? this.incident?.chase?.way ?? {};
  }

  /** The conversation of a small matter, as it will be once the outgoing messages have arrived. */
  get conversation(): Conversation | undefined {
    const c = this.alarm ? undefined : ownConversation(this.incident);
    return c && withOutgoing(c, outgoing(this.desk.outbox.items, c));
  }

  /** Where there is a conversation, it is the one way to write. */
  get talks(): boolean {
    return Boolean(this.conversation) && mayMessage(this.incident) && !this.closed;
  }

  /** The request to end it, or to take that back, while no station has it. */
  get ending(): Item | undefined {
    return onItsWay(this.desk.outbox.items, this.id, waiting(ownRequests(this.incident)).length ? 'end_withdrawn' : 'cancel_requested');
  }

  get askedToEnd(): boolean {
    return Boolean(waiting(ownRequests(this.incident))[0] ?? this.ending ?? this.incident?.mine?.cancel_reason);
  }

  /** Whether the station accepts this kind of action from here; a button that would be refused is not shown. */
  may(kind: Action['kind']): boolean {
    return this.incident?.may?.includes(kind) ?? false;
  }

  tell(action: Action, photo?: Blob, voice?: Blob): Promise<Item> {
    if (this.call && (action.kind === 'asked' || action.kind === 'described')) this.visit.answered(this.call, action.answers);
    return this.desk.do(this.id, action, photo, voice);
  }
}
