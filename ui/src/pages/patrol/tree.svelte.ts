import type { NamedArea } from '../../lib/api/api';
import { device, readJSON, writeJSON } from '../../lib/browser/storage';
import type { Desk } from '../../lib/desk/desk.svelte';

const key = 'hive.villages';

interface Tree {
  areas: NamedArea[];
  /** The villages in which the person `of` works. */
  own?: string[];
  of?: string | undefined;
}

/** The county's tree of names, read anew for a form. It stays on the device, for a form that is filled in without a link. */
export function readTree(desk: () => Desk): { readonly tree: Tree } {
  let tree = $state.raw(readJSON<Tree>(device, key, { areas: [] }));
  $effect(() => {
    const of = desk().session.person?.id;
    void desk().client.get<Tree>('/v1/areas').then((now) => writeJSON(device, key, (tree = { ...now, of })), () => undefined);
  });
  return {
    get tree() {
      return tree;
    },
  };
}
