import type { Desk } from '../lib/desk/desk.svelte';

/** The data format that brought notices and the answers to proposals. */
const formatBulletins = 14;

/** Those who post notices in their own village, as in alerts/notice.go. */
export const noticeRoles = ['village_cadre', 'grid_leader'];

export const hasBulletins = (desk: Desk): boolean => desk.county.knows(formatBulletins);
