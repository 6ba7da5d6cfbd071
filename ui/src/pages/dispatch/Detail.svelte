<script lang="ts">
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { TeamMap } from '../../team/teammap.svelte';
  import Panels from './Panels.svelte';
  import Head from './Head.svelte';
  import NextStep from './NextStep.svelte';
  import type { ActionButton } from './buttons';
  import { isVillagesTurn, type Stuck } from './settling';
  import { shortfallOf } from './shortfall';

  // The selected incident: a head that stays, with the next step and the buttons, and tabs for the rest.
  const { desk, incident, candidates, stuck, map, act, send, merge, unmerge, step, show }: {
    desk: Desk;
    incident: Shown;
    candidates: Candidates | undefined;
    stuck: Stuck | undefined;
    map: TeamMap;
    act: (does: ActionButton['does'], call?: string) => void;
    send: (p: Candidate[]) => void;
    merge: (other: string) => void;
    unmerge: (other: string) => void;
    /** Opens the form of one step. */
    step: (id: string) => void;
    show: (id: string) => void;
  } = $props();

  /** While the village settles it, or a test runs, the desk is urged to nothing. */
  const aside = $derived(isVillagesTurn(incident, stuck) || Boolean(desk.county.category(incident.category)?.test));
  const shortfall = $derived(shortfallOf(incident, candidates, aside));
</script>

<!-- What a part has fetched or unfolded must not stay on show for the next incident. -->
{#key incident.id}
  <Panels {desk} {incident} {map} {unmerge} {show}>
    <Head {desk} {incident} {shortfall} {stuck} {merge} {show} more={() => act('particulars')} />
    <NextStep {desk} {incident} {candidates} {shortfall} {aside} {map} {act} {send} {step} {show} />
  </Panels>
{/key}
