import type { Shown } from '../lib/api/api';
import type { Desk } from '../lib/desk/desk.svelte';

/** The data format that brought notices and the answers to proposals. */
const formatBulletins = 14;

/** Those who post notices in their own village, as in alerts/notice.go. */
export const noticeRoles = ['village_cadre', 'grid_leader'];

export const hasBulletins = (desk: Desk): boolean => desk.county.knows(formatBulletins);

/** Whether this person may answer a proposal, or works on one that has its answer. */
export const answersProposal = (i: Shown): boolean => Boolean(i.may?.includes('published')) || Boolean(i.proposal?.at);
