<script lang="ts">
  import type { Action, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { Item } from '../../lib/outbox/item';
  import SentMark from '../../parts/SentMark.svelte';
  import { say, type Key } from '../../words/words.svelte';
  import { zh } from '../../words/zh';

  // This desk's actions on the incident that are not on the record yet.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const isUndo = ({ body }: Item): boolean => 'kind' in body && body.kind === 'taken_back'; // it has a line of its own
  const going = $derived(
    desk.outbox.items.filter((x) => x.path === `/v1/incidents/${i.id}/events` && x.state !== 'refused' && !x.kept?.recorded && !isUndo(x)),
  );

  function word(action: Action): string {
    const { kind } = action;
    const key = `kind.${kind}` as Key;
    if (kind === 'assigned') return say('dispatch.assign');
    if (action.kind === 'clue') return say(action.seen ? 'kind.clue.seen' : 'kind.clue.unseen');
    if (kind === 'wave') return say('call.button');
    return key in zh ? say(key) : kind;
  }
</script>

{#each going as x (x.id)}
  <p><strong>{'kind' in x.body ? word(x.body) : ''}</strong> <SentMark item={x} /></p>
{/each}
