<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { busyWith, isDeferred, isHeld } from '../../lib/desk/deferral';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import Bar from '../../parts/Bar.svelte';
  import ChannelBar from '../../parts/ChannelBar.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import NewsBar from '../../parts/NewsBar.svelte';
  import Notices from '../../parts/Notices.svelte';
  import TeamBars from '../../team/TeamBars.svelte';
  import { say } from '../../words/words.svelte';
  import CheckInBar from './CheckInBar.svelte';
  import CorrectedBar from './CorrectedBar.svelte';
  import NewDeviceBar from './NewDeviceBar.svelte';
  import { isNeverRung, isShutOut } from './phone';
  import SupportBar from './SupportBar.svelte';

  // What the people of this phone must learn, whichever screen is open.
  const { desk, pageDesks, incidents, opened, show }: { desk: Desk; pageDesks: PageDesks; incidents: Shown[]; opened: string | undefined; show: (who: Desk, id: string) => void } = $props();

  const busy = $derived(busyWith(desk));
  const waiting = $derived(desk.alarms.ringing.filter((r) => !r.aside && isDeferred(desk, r, busy) && !isHeld(desk, r)).length);
  const rung = $derived(pageDesks.desks.filter((d) => !isNeverRung(d)));
</script>

<LinkBar {desk} wifi />
{#if rung.length}<MuteBar sound={desk.sound} belled={rung.every((d) => d.bell.setUp && !d.bell.view?.resting)} />{/if}
{#each incidents as i (i.id)}
  <CorrectedBar {desk} incident={i} />
  <SupportBar {desk} incident={i} {show} />
{/each}
{#each pageDesks.desks as d (d)}
  {const own = $derived(d === desk ? opened : undefined)}
  <CheckInBar desk={d} opened={own} {show} />
  {#if !isShutOut(d)}
    <TeamBars desk={d} opened={own} show={(id) => show(d, id)} />
    <NewsBar desk={d} opened={own} show={(id) => show(d, id)} />
    <ChannelBar desk={d} opened={own} {show} />
    {#if !opened}<NewDeviceBar desk={d} />{/if}
  {/if}
{/each}
{#if waiting}<Bar rank="nearby"><span>{say('patrol.waiting', { n: waiting })}</span></Bar>{/if}
<Notices {desk} />
