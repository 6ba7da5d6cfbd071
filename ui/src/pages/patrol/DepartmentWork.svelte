<script lang="ts">
  import type { Evidence, Referral, Shown } from '../../lib/api';
  import type { Desk } from '../../lib/desk.svelte';
  import { Draft } from '../../lib/draft.svelte';
  import { photoPlaceholder, type Item } from '../../lib/outbox.svelte';
  import Departments from '../../parts/Departments.svelte';
  import Photo from '../../parts/Photo.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { questionAsAnswered } from '../../words/former.svelte';
  import { answerWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';

  // What was referred to the viewer's department: what it is about, and one next step: accept, then answer with the result.
  const { desk, incident: i, own }: { desk: Desk; incident: Shown; own: Referral } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`replied.${i.id}`, { words: '', code: '', why: '' });
  const v = draft.value;
  let doing = $state<'' | 'answer' | 'return'>('');
  let photo = $state<Blob>();
  let sent = $state<Item>();

  const category = $derived(desk.county.category(i.category));
  const others = $derived((i.departments ?? []).filter((d) => d !== own));

  async function reply(step: 'accepted' | 'answered' | 'returned'): Promise<void> {
    const words = (step === 'returned' ? v.why : v.words).trim();
    const evidence: Evidence[] = photo ? [{ kind: 'photo', sha256: photoPlaceholder }] : [];
    const item = desk.do(
      i.id,
      {
        kind: 'replied',
        department: own.department,
        step,
        ...(step === 'accepted' ? {} : { words }),
        ...(step === 'answered' ? { evidence: [{ kind: 'words' as const, words }, ...evidence], ...(v.code ? { done: v.code } : {}) } : {}),
      },
      step === 'answered' ? photo : undefined,
    );
    if (step !== 'accepted') draft.sent(item);
    doing = '';
    photo = undefined;
    sent = await item;
  }
</script>

<section class="card" aria-label={say('refer.title')}>
  {#if i.mine?.note}<p class="told"><Written text={i.mine.note} /></p>{/if}
  {#each Object.entries(i.told ?? {}) as [q, a] (q)}
    {@const asked = questionAsAnswered(category, q, a, i)}
    <p><span class="quiet">{asked?.name[chosen.language] ?? say('name.unknown')}</span> <Written text={answerWords(asked, a)} /></p>
  {/each}
  {#if own.reason}<p><Written text={own.reason} /></p>{/if}
  {#if i.photos?.length}
    <p class="photos" role="group" aria-label={say('refer.photos')}>{#each i.photos as h (h)}<Photo photos={desk.photos} hash={h} />{/each}</p>
  {/if}
  {#if others.length}<Departments list={others} {category} photos={desk.photos} />{/if}
  {#if own.step === 'answered'}
    <p role="status"><strong>{say('refer.answered')}</strong></p>
    <Departments list={[own]} {category} photos={desk.photos} />
  {/if}
  {#if doing === 'answer'}
    <form onsubmit={(e) => (e.preventDefault(), void reply('answered'))}>
      {#if category?.codes?.length}
        <label>
          {say('refer.result')}
          <select bind:value={v.code}>
            <option value="">{say('refer.result.other')}</option>
            {#each category.codes as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
          </select>
        </label>
      {/if}
      <label>{say('refer.words')}<textarea rows="3" bind:value={v.words} required maxlength="1000"></textarea></label>
      <PhotoInput bind:photo />
      <button type="submit" class="act">{say('refer.answer')}</button>
    </form>
  {:else if doing === 'return'}
    <form onsubmit={(e) => (e.preventDefault(), void reply('returned'))}>
      <label>{say('refer.notours.why')}<textarea rows="2" bind:value={v.why} required maxlength="200"></textarea></label>
      <button type="submit" class="act">{say('refer.notours')}</button>
    </form>
  {:else if !own.step}
    <button type="button" class="act" onclick={() => void reply('accepted')}>{say('refer.accept')}</button>
  {:else}
    <button type="button" class:act={own.step === 'accepted'} onclick={() => (doing = 'answer')}>{say(own.step === 'answered' ? 'refer.more' : 'refer.answer')}</button>
  {/if}
  {#if doing}<button type="button" class="plain" onclick={() => (doing = '')}>{say('app.back')}</button>
  {:else if own.step !== 'answered'}<button type="button" class="plain" onclick={() => (doing = 'return')}>{say('refer.notours')}</button>{/if}
  {#if sent}<SentMark item={sent} />{/if}
</section>

<style>
  section,
  form {
    display: grid;
    gap: 12px;
  }
  section {
    padding: 14px;
  }
  .told {
    white-space: pre-line;
    font-weight: 700;
  }
  .photos {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  button {
    min-height: 56px;
  }
  .act {
    min-height: 64px;
    font-size: 20px;
  }
</style>
