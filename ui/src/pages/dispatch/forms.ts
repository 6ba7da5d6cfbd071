import type { Item } from '../../lib/outbox/outbox.svelte';
import type { IncidentDialog } from './buttons';
import { isCourse } from './decision';

/** The dialog in which an item was entered, with its incident; undefined if it came from no dialog. */
export function formOf(item: Item): { incident?: string; dialog: IncidentDialog | 'new' } | undefined {
  if (item.path === '/v1/alerts') return { dialog: 'new' };
  const incident = item.path.split('/')[3]; // /v1/incidents/ID/events
  const body = item.body as { kind?: string; void?: boolean; code?: string };
  if (!incident || !body.kind) return undefined;
  const dialog = dialogOf(body.kind, body);
  return dialog && { incident, dialog };
}

function dialogOf(kind: string, body: { void?: boolean; code?: string }): IncidentDialog | undefined {
  switch (kind) {
    case 'registered':
      return body.void ? 'void' : undefined;
    case 'resolved':
      return body.code?.startsWith('found') ? 'found' : 'resolved';
    case 'assigned':
      return 'assign';
    case 'corrected':
      return 'correct';
    case 'transferred':
      return 'transfer';
    case 'described':
      return 'describe';
    case 'caller_given':
      return 'caller';
    case 'referred':
      return 'refer';
    case 'followed_up':
    case 'rated':
    case 'graded':
    case 'wave':
    case 'cancelled':
    case 'stood_down':
    case 'note':
    case 'clue':
    case 'asked':
    case 'last_seen':
      return kind;
  }
  return isCourse(kind) ? kind : undefined;
}
