import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { firstViews, optionalSvelte } from './scripts/chunks.js';
import { completePages } from './scripts/html.js';
import { generated, moduleOf, pagesIn } from './scripts/pages.js';
import { wordsOfChunks } from './scripts/words.js';

const pages = pagesIn('.');
const entries = Object.fromEntries(pages.map((page) => [page.entry, resolve(page.file)]));

// Old kiosk computers stay in service for years; this is the oldest browser that a screen must run in.
const oldest = ['chrome87', 'firefox78', 'safari14'];

/**
 * Svelte scopes the later parts of a selector by :where(.svelte-…), which Chrome knows from 88 on: an older
 * one drops the whole rule. Without :where a rule weighs a class more, in every component alike.
 */
function withoutWhere(): Plugin {
  return {
    name: 'without-where',
    transform: {
      order: 'pre',
      handler: (code, id) =>
        id.includes('type=style') ? { code: code.replace(/:where\((\.svelte-[\w-]+)\)/g, '$1'), map: null } : undefined,
    },
  };
}

/** Writes the module from which the screens and the service worker learn the pages. */
function pageList(): Plugin {
  return { name: 'page-list', apply: 'build', buildStart: () => writeFileSync(generated, moduleOf(pages)) };
}

export default defineConfig({
  plugins: [svelte(), withoutWhere(), pageList(), wordsOfChunks(), completePages()],
  build: {
    target: oldest,
    cssTarget: oldest,
    outDir: 'dist/app',
    emptyOutDir: true,
    // The content security policy allows files of this station only, so nothing is inlined.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rollupOptions: {
      input: { ...entries, sw: 'src/worker/sw.ts' },
      treeshake: { moduleSideEffects: [{ test: optionalSvelte, sideEffects: false }] },
      output: {
        // A service worker has one address for ever, and only what lies under its folder.
        entryFileNames: ({ name }) => (name === 'sw' ? 'sw.js' : 'assets/[name]-[hash].js'),
        codeSplitting: { groups: [firstViews(entries)] },
      },
    },
  },
  resolve: process.env.VITEST ? { conditions: ['browser'] } : {},
  test: {
    environment: 'jsdom',
    // A worker loads jsdom once, which takes over a second. Each file still gets its own window and modules, and its timers end
    // with that window: left running, they would fire during a later file's fake clock. Threads could not change their time zone.
    pool: 'vmForks',
    // A single worker would run all files in one window.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    vmMemoryLimit: '1GB',
    setupFiles: ['scripts/testwindow.js'],
    include: ['src/**/*.test.ts', 'scripts/*.test.js'],
  },
});
