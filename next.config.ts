import { availableParallelism } from 'node:os'
import path from 'node:path'
import type { NextConfig } from 'next'
import { BASE_PATH_PLACEHOLDER } from './scripts/build/base-path/placeholder.mjs'

const isDev = process.env.NODE_ENV === 'development'

const replacing = (from: string, to: string) => [
  { loader: path.join(import.meta.dirname, 'scripts/build/replace-text.cjs'), options: { from, to } },
]

const config: NextConfig = {
  // The build brings what it needs to run, and runs without the packages around it.
  output: 'standalone',
  // Next.js fixes the path when it builds, so the build uses a placeholder: see scripts/build/base-path.
  basePath: isDev ? (process.env.BASE_PATH ?? '') : BASE_PATH_PLACEHOLDER,
  // All status pages share one prerendered page, which needs no nonce and can therefore be cached.
  rewrites: async () => [{ source: '/status/:slug', destination: '/status' }],
  // It finds its native code beside itself.
  serverExternalPackages: ['secp256k1'],
  turbopack: {
    root: import.meta.dirname,
    rules: {
      // zod brings its messages in fifty languages, 39 kB; the app has words of its own.
      '**/zod/v4/locales/index.js': { loaders: [path.join(import.meta.dirname, 'scripts/build/empty-module.cjs')] },
      // It would try whether it may make code of text, which the content security policy forbids and reports.
      '**/zod/v4/core/util.js': { condition: 'browser', loaders: replacing('globalConfig.jitless', 'true') },
      // The minifier would write the length of the mark as a number.
      '**/next/dist/**/remove-base-path.js': { loaders: replacing('basePath.length', 'decodeURI(basePath).length') },
    },
  },
  // `npm test` checks the types; a start should not wait for them again.
  typescript: { ignoreBuildErrors: true },
  poweredByHeader: false,
  // A request costs more than a little code that a page has already: half as many files, and no page heavier.
  experimental: {
    turbopackChunking: { requestCost: 1_000_000, minChunkSize: 200_000 },
    // What a build writes for the next one, and for debuggers, takes a third of its time.
    turbopackFileSystemCacheForBuild: false,
    turbopackSourceMaps: isDev,
    // Turbopack emits many identical server chunks, and would minify each. scripts/build/minify-server.mjs minifies each one once.
    turbopackMinify: { server: false },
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
