import type { IncidentLayer } from './canvas';

export const drawNearby: IncidentLayer = () => undefined;
