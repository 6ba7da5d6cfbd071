// Generated from ui/*.html by `npm run build`. Do not edit.

export type Page = 'admin' | 'codes' | 'dispatch' | 'enrol' | 'gallery' | 'history' | 'start' | 'kiosk' | 'patrol' | 'report';

/** The pages that open while their station is down. */
export const offlinePages = ['/dispatch', '/enrol', '/', '/kiosk', '/patrol', '/report'];
