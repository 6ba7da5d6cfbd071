import { zh } from '../../words/zh';
import type { Shown } from '../api/api';
import { factsOf } from '../api/earlier';

// What those who work on an incident learn of the question after a kiosk's red button.

/** The note that the answer "in danger" adds. It is plain Chinese, so that screens of any release show it in the history. Stations know it as alerts.DangerNote. */
export const dangerNote = zh['press.said.danger'];

/** Whether the reporter answered "in danger". */
export const saidDanger = (i: Shown): boolean =>
  factsOf(i).some((l) => l.kind === 'note' && l.by === i.raised_by && (l.body as { words?: string }).words === dangerNote);

/** The police alarm that this alert followed. A kiosk names another incident for no other reason. */
export const pressOf = (i: Shown): string | undefined => (i.source === 'kiosk' ? i.of : undefined);

/** The other alert of the same press: the police alarm before this one, or the one that followed it. */
export const otherOfPress = (i: Shown, all: Iterable<Shown>): string | undefined => pressOf(i) ?? [...all].find((o) => pressOf(o) === i.id)?.id;
