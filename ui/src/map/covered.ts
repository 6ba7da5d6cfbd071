import type { IncidentLayer } from './canvas';

export const drawCovered: IncidentLayer = () => undefined;
