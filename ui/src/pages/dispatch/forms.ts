import type { Item } from '../../lib/outbox/item';
import type { IncidentDialog } from './buttons';
import { isCourse } from './decision';

/** The incident of an item, and the dialog in which it was entered, if any. */
export function formOf(item: Item): { incident?: string; dialog: IncidentDialog | 'new' | undefined } | undefined {
  if (item.path === '/v1/alerts') return { dialog: 'new' };
  const incident = item.path.split('/')[3]; // /v1/incidents/ID/events
  return incident && 'kind' in item.body ? { incident, dialog: dialogOf(item.body.kind) } : undefined;
}

function dialogOf(kind: string): IncidentDialog | undefined {
  switch (kind) {
    case 'resolved':
    case 'cancelled':
    case 'stood_down':
      return 'end';
    case 'corrected':
    case 'graded':
    case 'described':
    case 'asked':
    case 'caller_given':
    case 'last_seen':
      return 'edit';
    case 'assigned':
      return 'assign';
    case 'transferred':
      return 'transfer';
    case 'referred':
      return 'refer';
    case 'followed_up':
    case 'rated':
    case 'wave':
    case 'clue':
      return kind;
  }
  return isCourse(kind) ? kind : undefined;
}
