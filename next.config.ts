import { availableParallelism } from 'node:os'
import path from 'node:path'
import type { NextConfig } from 'next'
import { BASE_PATH_PLACEHOLDER } from './scripts/build/base-path/placeholder.mjs'

const isDev = process.env.NODE_ENV === 'development'

const loader = (name: string) => path.join(import.meta.dirname, `scripts/build/${name}.cjs`)
const replacing = (from: string, to: string) => [{ loader: loader('replace-text'), options: { from, to } }]

const config: NextConfig = {
  // The build brings what it needs to run, and runs without the packages around it.
  output: 'standalone',
  // Next.js fixes the path when it builds, so the build uses a placeholder: see scripts/build/base-path.
  basePath: isDev ? (process.env.BASE_PATH ?? '') : BASE_PATH_PLACEHOLDER,
  // A page.dev.tsx, such as the UI gallery, is a page only in development.
  pageExtensions: isDev ? ['dev.tsx', 'tsx', 'ts'] : ['tsx', 'ts'],
  // All status pages share one prerendered page, which needs no nonce and can therefore be cached.
  rewrites: async () => [{ source: '/status/:slug', destination: '/status' }],
  // It finds its native code beside itself. Only development compiles the server's code here: see app/_server/load-server.ts.
  serverExternalPackages: ['secp256k1'],
  turbopack: {
    root: import.meta.dirname,
    rules: {
      // zod brings its messages in fifty languages, 39 kB; the app has words of its own.
      '**/zod/v4/locales/index.js': { loaders: [loader('empty-module')] },
      // It would try whether it may make code of text, which the content security policy forbids and reports.
      '**/zod/v4/core/util.js': { condition: 'browser', loaders: replacing('globalConfig.jitless', 'true') },
      // The tables for international domain names are large, so a page imports them only when it needs them.
      '**/require-tr46.cjs': { condition: 'browser', loaders: replacing("require('tr46')", 'undefined') },
      // Radix names all its functions for debuggers, which keeps its unused code in every page.
      '**/@radix-ui/*/dist/index.mjs': { condition: { all: ['production', 'browser'] }, loaders: [loader('drop-function-names')] },
      // Each user of the catalogue would otherwise get its own copy of every brick.
      'index.ts': { condition: { all: ['production', 'browser', { path: /^bricks\/index\.ts$/ }] }, loaders: [loader('bundle-catalogue')] },
      // The 404 page is the only one that loads code lazily while it is rendered on the server.
      '*.{ts,tsx}': {
        condition: {
          all: [
            'production',
            { not: { any: ['browser', 'foreign', { path: /lazy-missing-page\.tsx$/ }] } },
            { path: /^(app|bricks|engine)\// },
            { content: /\bimport\('|new Worker\(/ },
          ],
        },
        loaders: [loader('browser-only-imports')],
      },
      // The build would write the length of the placeholder as a number.
      '**/next/dist/**/remove-base-path.js': { loaders: replacing('basePath.length', 'decodeURI(basePath).length') },
    },
  },
  // `npm test` checks the types; a start should not wait for them again.
  typescript: { ignoreBuildErrors: true },
  poweredByHeader: false,
  // With this or `agentUpgrade` on, `npm run dev` writes an AGENTS.md into the clone.
  agentRules: false,
  experimental: {
    agentUpgrade: false,
    // Turbopack merges the small chunks of each page and dynamic import into a file of its own, which copies the code that they share.
    // A chunk over `maxMergeChunkSize`, such as the compiler's, stays one shared file. A lower limit would make pages heavier, because small
    // files compress badly. The sizes are those of unminified code. scripts/build/pack-chunks.mjs stores the copies only once.
    turbopackChunking: { requestCost: 1_000_000, minChunkSize: 200_000, maxMergeChunkSize: 40_000 },
    // With this on, every path of nested dynamic imports gets its own copy of the code at its end.
    turbopackClientSideNestedAsyncChunking: false,
    // What a build writes for the next one, and for debuggers, takes a third of its time.
    turbopackFileSystemCacheForBuild: false,
    turbopackSourceMaps: isDev,
    // scripts/build/minify.mjs does this afterwards, several times faster.
    turbopackMinify: false,
    // By default one core stays unused while pages are prerendered, which on a machine with two is half of it.
    ...(availableParallelism() === 2 ? { cpus: 2 } : {}),
    // A route is loaded by its first request. Loading all of them at startup would hold their code in memory for good.
    preloadEntriesOnStart: false,
    // While developing, a page opens with what it shows; the rest is compiled when it is asked for.
    turbopackLazyDynamicImports: true,
    turbopackLazyDynamicImportsSSR: true,
  },
}

export default config
