import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { buildSync } from 'esbuild'
import { BASE_PATH_PLACEHOLDER } from './base-path/placeholder.mjs'
import { removePlaceholder } from './base-path/remove-placeholder.mjs'
import { minifyBrowserChunks, minifyServerChunks } from './minify.mjs'
import { packBrowserChunks } from './pack-chunks.mjs'

// Next.js includes these for optimizing images and fonts on the server, which the app never does.
const UNUSED = /[\\/]node_modules[\\/](sharp|@img|detect-libc|semver)([\\/]|$)|capsize-font-metrics\.json$/

const HTTP_PATCH = 'patch-http-server.mjs'

/**
 * Assembles the output of `next build` into `dist/web`, a folder that runs without the clone's sources and packages.
 * @param {string} root the clone
 */
export async function assembleWeb(root) {
  const to = path.join(root, 'dist/web')
  const staging = `${to}.new`
  const standalone = path.join(root, '.next/standalone')
  rmSync(staging, { recursive: true, force: true })
  // Symlinks are dereferenced, because npm does not pack them.
  for (const name of ['.next', 'node_modules', 'package.json', 'server.js'])
    cpSync(path.join(standalone, name), path.join(staging, name), {
      recursive: true,
      dereference: true,
      filter: (from) => !UNUSED.test(from),
    })
  cpSync(path.join(root, '.next/static'), path.join(staging, '.next/static'), { recursive: true })
  for (const name of ['public', 'docs']) cpSync(path.join(root, name), path.join(staging, name), { recursive: true })
  // The API serves each brick's help page and example from these files.
  cpSync(path.join(root, 'bricks'), path.join(staging, 'bricks'), {
    recursive: true,
    filter: (from) => !path.extname(from) || /[\\/](README\.md|example\.json)$/.test(from),
  })
  // The package must not reveal the path of the folder that it was built in.
  for (const file of ['server.js', '.next/required-server-files.json']) {
    const text = readFileSync(path.join(staging, file), 'utf8')
    writeFileSync(path.join(staging, file), text.replaceAll(JSON.stringify(root).slice(1, -1), '.'))
  }
  await Promise.all([
    minifyServerChunks(path.join(staging, '.next/server/chunks')),
    minifyBrowserChunks(path.join(staging, '.next/static/chunks')),
  ])
  packBrowserChunks(staging)
  addHttpPatch(root, staging)
  // This step must be last, because it records byte offsets in the files.
  removePlaceholder(staging)
  rmSync(to, { recursive: true, force: true })
  renameSync(staging, to)
}

/** Bundles the patch of the HTTP server into the web app and calls it at the top of server.js. @param {string} root @param {string} web */
function addHttpPatch(root, web) {
  buildSync({
    absWorkingDir: root,
    entryPoints: ['app/_server/http-server/patch.ts'],
    outfile: path.join(web, HTTP_PATCH),
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
  })
  const server = path.join(web, 'server.js')
  const prelude = `import { loadScriptHashes, openPackedChunks, patchHttpServer } from './${HTTP_PATCH}'
patchHttpServer('${BASE_PATH_PLACEHOLDER}', loadScriptHashes(import.meta.dirname), openPackedChunks(import.meta.dirname));`
  writeFileSync(server, `${prelude}\n${readFileSync(server, 'utf8')}`)
}
