// Views that a page's first view does without. They are fetched right after it, so they are there before a link is cut.
import type { Component } from 'svelte';
import { fetchAhead, Missing } from '../lib/browser/ahead';
import { wait } from '../lib/time/backoff';
import Opening from './Opening.svelte';

const imports: (() => Promise<void>)[] = [];
/** cut: the station does not answer. gone: it no longer has this version's files, since it was upgraded meanwhile. */
let trouble = $state<'cut' | 'gone'>();
let fetched: Promise<void> | undefined;

async function fetchUntilThere(): Promise<void> {
  for (;;) {
    try {
      return await fetchAhead('later');
    } catch (e) {
      trouble = e instanceof Missing ? 'gone' : 'cut';
      await new Promise((again) => setTimeout(again, wait(3, Math.random())));
    }
  }
}

/** Loads all later views of the page. */
export async function loadLater(): Promise<void> {
  await (fetched ??= fetchUntilThere());
  // A view may declare further ones as it loads.
  while (imports.length) await Promise.all(imports.splice(0).map((load) => load().catch(() => (trouble = 'gone'))));
}

/**
 * Stands for a component that is loaded after the page's first view: `const Sheet = later(() => import('./Sheet.svelte'))`
 * in a module script. Props and their bindings pass through; bind:this does not. Until the component is there, a line
 * says that it is opening. Never use it for what sends an alarm or rings.
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- Svelte's own bound for props
export function later<Props extends Record<string, any>, Bindings extends keyof Props | ''>(
  load: () => Promise<{ default: Component<Props, object, Bindings> }>,
): Component<Props, object, Bindings> {
  let loaded = $state.raw<Component>();
  imports.push(async () => void (loaded = (await load()).default as Component));
  return (anchor, props) => {
    void loadLater();
    return Opening(anchor, {
      get View() {
        const view = loaded;
        return view && ((at: typeof anchor) => view(at, props));
      },
      get trouble() {
        return trouble;
      },
    });
  };
}
