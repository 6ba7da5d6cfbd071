import type { zhLedger } from '../zh/ledger';

export const enLedger: Record<keyof typeof zhLedger, string> = {
  'ledger.title': 'Work ledger',
  'ledger.month': '{month}/{year}',
  'ledger.before': 'Previous month',
  'ledger.after': 'Next month',
  'ledger.wait': 'Loading…',
  'ledger.save': 'Save as a file',
  'ledger.total': '{n} in all',
  'ledger.column.date': 'Date',
  'ledger.column.kind': 'Kind',
  'ledger.column.village': 'Village',
  'ledger.column.outcome': 'Outcome',
  'ledger.none': 'Nothing is recorded for this month.',
  'ledger.means': 'Made from what is recorded. Confidential incidents are left out.',
  'ledger.signature': 'Signature:',
  'ledger.again': 'Try again',
  'ledger.cut': 'The police post keeps the ledger and cannot be reached. Switch to mobile data, or try later.',
  'ledger.older': 'The police post runs an older program without ledgers. Tell the administrator.',
};
