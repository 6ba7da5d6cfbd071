import { zh } from '../../words/zh';
import type { Place } from '../api/api';

// An alarm that was sent without a place lies at its station, until the answer to where or the desk moves it.

/** The public question for the place. */
export const whereQuestion = 'where';
/** The words of a place that the reporter did not give. They are stored, so they are in the county's language. */
export const unplacedWords = zh['report.village.unsaid'];

export const isUnplaced = ({ words }: Place, station: string): boolean => words === station || Boolean(words?.endsWith(unplacedWords));
