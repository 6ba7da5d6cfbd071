export const zhLastSeen = {};
