import type { Point } from '../../../lib/api/api';
import { newID } from '../../../lib/browser/ids';

// Changes the streets of one grid in the text of the territory, and leaves all else as it is.

interface Feature {
  type: 'Feature';
  properties: { id?: string; name: string; kind: string; parent?: string; radius?: number; people?: string[] };
  geometry: { type: string; coordinates: unknown } | null;
}

export interface TerritoryText {
  version: number;
  features: Feature[];
}

/** What the clerk has changed, and nothing else, so that another admin's changes stay. */
export interface StreetEdits extends Record<string, unknown> {
  /** New names by id; the empty one removes the street. */
  renamed: Record<string, string>;
  added: string;
}

/** As in alerts/streets.go: a street without a position is a circle of this radius, in metres, anywhere in its grid. */
const namedRadius = 50;

export const addedNames = (edits: StreetEdits): string[] => edits.added.split(/[\n\t,;\u3001\uff0c\uff1b]/).map((name) => name.trim()).filter(Boolean);

/** The first corner of an outline, or the centre of a circle: the middle of an outline may lie outside it. */
function pointIn(grid: Feature | undefined, centre: Point): number[] {
  const numbers = [grid?.geometry?.coordinates ?? [centre.lon, centre.lat]].flat(4) as number[];
  return numbers.slice(0, 2);
}

/** The territory after the edits, one feature in a line as stations write it. A renamed street keeps its id, and so its informants. */
export function editedText({ features, ...head }: TerritoryText, grid: { id: string; place: Point }, edits: StreetEdits): string {
  const coordinates = pointIn(features.find((f) => f.properties.id === grid.id), grid.place);
  const kept = features.flatMap((f) => {
    const name = edits.renamed[f.properties.id ?? '']?.trim() ?? f.properties.name;
    return name ? [{ ...f, properties: { ...f.properties, name } }] : [];
  });
  const added = addedNames(edits).map((name): Feature => ({
    type: 'Feature',
    properties: { id: `street-${newID().slice(-12)}`, name, kind: 'street', parent: grid.id, radius: namedRadius },
    geometry: { type: 'Point', coordinates },
  }));
  return `${JSON.stringify(head).slice(0, -1)},"features":[\n${[...kept, ...added].map((f) => JSON.stringify(f)).join(',\n')}\n]}\n`;
}
