<script lang="ts">
  import { agoWords, whereWords } from '../../lib/desk/where';
  import { clock } from '../../lib/time/clock.svelte';
  import Chase from '../../parts/Chase.svelte';
  import CheckIn from '../../parts/CheckIn.svelte';
  import Departments from '../../parts/Departments.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import DoDont from '../../parts/DoDont.svelte';
  import Messages from '../../parts/Messages.svelte';
  import Navigate from '../../parts/Navigate.svelte';
  import Nearby from '../../parts/Nearby.svelte';
  import Photo from '../../parts/Photo.svelte';
  import ReferForm from '../../parts/ReferForm.svelte';
  import Responders from '../../parts/Responders.svelte';
  import StepBar from '../../parts/StepBar.svelte';
  import SupportCalls from '../../parts/SupportCalls.svelte';
  import Voice from '../../parts/Voice.svelte';
  import Written from '../../parts/Written.svelte';
  import Lead from '../../team/Lead.svelte';
  import People from '../../team/People.svelte';
  import { declineReasons, reasonWords } from '../../words/phrases';
  import { say, type Key } from '../../words/words.svelte';
  import Cannot from './Cannot.svelte';
  import Colleagues from './Colleagues.svelte';
  import DepartmentWork from './DepartmentWork.svelte';
  import HazardForm from './HazardForm.svelte';
  import MarkGround from './MarkGround.svelte';
  import OutcomeForm from './OutcomeForm.svelte';
  import QuickClue from './QuickClue.svelte';
  import SetTimer from './SetTimer.svelte';
  import type { Sheet, Task } from './task.svelte';
  import Told from './Told.svelte';
  import TravelChoice from './TravelChoice.svelte';
  import WorkForm from './WorkForm.svelte';

  // The sheet that is open over an incident's screen.
  const { task }: { task: Task } = $props();

  const titles: Record<Exclude<Sheet, 'seen' | 'unseen' | 'outcome' | 'cannot'>, Key> = {
    details: 'sheet.details', messages: 'sheet.messages', people: 'sheet.people', way: 'sheet.way', timer: 'checkin.title',
    ground: 'covered.label', found: 'ending.ask.found', decline: 'patrol.decline.why', stop: 'team.stop',
    step: 'patrol.did', word: 'patrol.word', hazard: 'found.raise', refer: 'refer.button', department: 'refer.title',
  };

  const { desk, incident: i, sheet, searcher, close } = $derived(task);

  function found(): void {
    void desk.do(i.id, { kind: 'found_reported' });
    close();
  }

  function giveBack(): void {
    if (searcher.held) searcher.giveBack(searcher.held);
    close();
  }
</script>

{#snippet details()}
  <p><strong>{whereWords(desk, i.place)}</strong> {#if clock.known}· {agoWords(i.raised_at, clock.now)}{/if}</p>
  {#if i.note && !task.matter}<p class="note"><Written text={i.note} /></p>{/if}
  <Told {task} />
  {#if !task.over && (!task.referred || i.alarm?.open)}<DoDont card={i.card} />{/if}
  {#if !task.talks}
    {#each i.mine?.photos ?? [] as h (h)}<p><Photo photos={desk.photos} hash={h} /></p>{/each}
    {#each i.mine?.voices ?? [] as h (h)}<p><Voice photos={desk.photos} hash={h} /></p>{/each}
  {/if}
  {#if i.departments?.length && !task.matter}<Departments list={i.departments} category={task.category} photos={desk.photos} />{/if}
  {#if !task.over}
    <Nearby {desk} incident={i} />
    {#if i.chase}<Chase {desk} incident={i} />{/if}
  {/if}
{/snippet}

{#if sheet === 'seen' || sheet === 'unseen'}<QuickClue {desk} incident={i} seen={sheet === 'seen'} {close} sent={() => (task.thanked = true)} />
{:else if sheet === 'outcome'}<OutcomeForm {desk} incident={i} close={() => task.sheet === 'outcome' && close()} />
{:else if sheet === 'cannot'}<Cannot {task} />
{:else if sheet}
  {#key sheet}
    <Dialog title={say(titles[sheet])} {close}>
      <div class={{ talk: sheet === 'messages' }}>
        {#if sheet === 'details'}{@render details()}
        {:else if sheet === 'messages'}<Messages {desk} incident={i} />
        {:else if sheet === 'people'}
          <SupportCalls {desk} incident={i} all />
          {#if !task.over}<Lead {desk} incident={i} map={task.map} />{/if}
          {#if i.timeline && !task.tabbed}<div class="people"><People {desk} incident={i} /></div>
          {:else if !task.tabbed}<Responders people={i.responders ?? []} wanted={i.alarm.open ? i.wanted - i.coming : 0} />{/if}
          {#if i.alarm?.open && !task.over}<Colleagues {desk} names={task.names} incident={i} />{/if}
          <CheckIn {desk} incident={i} />
        {:else if sheet === 'way'}
          {#if (task.step === 'accepted' || task.step === 'en_route') && i.may?.includes('travel_chosen')}<TravelChoice {desk} incident={i} />{/if}
          <Navigate place={task.goal ?? i.place} />
        {:else if sheet === 'timer'}<SetTimer {desk} incident={i} done={close} />
        {:else if sheet === 'ground'}<MarkGround {desk} incident={i} done={close} />
        {:else if sheet === 'found'}<StepBar><button type="button" class="act big" data-first onclick={found}>{say('ending.yes.found')}</button></StepBar>
        {:else if sheet === 'decline'}
          <StepBar>{#each declineReasons as r (r)}<button type="button" onclick={() => task.go('declined', r)}>{reasonWords(r)}</button>{/each}</StepBar>
        {:else if sheet === 'stop'}
          <StepBar>
            {#if task.leads}<p>{say('team.leave.ask')}</p>{/if}
            {#if searcher.held}<button type="button" class="big" onclick={giveBack}>{say('team.stop.give_back')}</button>{/if}
            <button type="button" class="big" onclick={() => task.go('released')}>{say(task.leads ? 'team.leave' : 'team.stop.leave')}</button>
          </StepBar>
        {:else if sheet === 'hazard'}<HazardForm {desk} incident={i} done={close} />
        {:else if sheet === 'refer'}<ReferForm {desk} incident={i} done={close} />
        {:else if sheet === 'department'}{#if task.referred}<DepartmentWork {task} own={task.referred} />{/if}
        {:else}<WorkForm {desk} incident={i} stepping={sheet === 'step'} ends={task.works} done={close} />{/if}
      </div>
    </Dialog>
  {/key}
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .talk {
    gap: 0;
    height: 66vh;
  }
  .people > :global(.frame.phone) {
    flex: none;
  }
  .note {
    white-space: pre-line;
  }
</style>
