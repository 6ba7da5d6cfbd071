import type { Action, Chase } from '../api/api';

/** How and in which direction the person looked for left. What is not known is absent or empty. */
export type Way = NonNullable<Chase['way']>;

/** The data format from which on a station knows way_given and struck_out. */
export const formatWay = 15;

export const wayGiven = ({ travel, heading }: Way): Action => ({ kind: 'way_given', ...(travel ? { travel } : {}), ...(heading ? { heading } : {}) });
