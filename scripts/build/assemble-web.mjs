import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { BASE_PATH_PLACEHOLDER } from './base-path/placeholder.mjs'
import { removePlaceholder } from './base-path/remove-placeholder.mjs'

// Next.js traces what it might need for pictures and fonts; the app has none that a server changes.
const UNUSED = /[\\/]node_modules[\\/](sharp|@img|detect-libc|semver)([\\/]|$)|capsize-font-metrics\.json$/

const DOOR = 'message-door.mjs'

/**
 * Puts together what a built web app needs to run, without the sources and packages around it.
 * @param {string} root @returns {void} it is in `dist/web` then
 */
export function assembleWeb(root) {
  const to = path.join(root, 'dist/web')
  const half = `${to}.new`
  const standalone = path.join(root, '.next/standalone')
  rmSync(half, { recursive: true, force: true })
  // Links to packages become the packages: npm packs no link.
  for (const part of ['.next', 'node_modules', 'package.json', 'server.js'])
    cpSync(path.join(standalone, part), path.join(half, part), { recursive: true, dereference: true, filter: (from) => !UNUSED.test(from) })
  cpSync(path.join(root, '.next/static'), path.join(half, '.next/static'), { recursive: true })
  cpSync(path.join(root, 'public'), path.join(half, 'public'), { recursive: true })
  // The help pages and examples that the API hands out.
  cpSync(path.join(root, 'bricks'), path.join(half, 'bricks'), {
    recursive: true,
    filter: (from) => !path.extname(from) || /[\\/](README\.md|example\.json)$/.test(from),
  })
  cpSync(path.join(root, 'scripts/build', DOOR), path.join(half, DOOR))
  // Where it was built is nobody’s business.
  for (const file of ['server.js', '.next/required-server-files.json']) {
    const text = readFileSync(path.join(half, file), 'utf8')
    writeFileSync(path.join(half, file), text.replaceAll(JSON.stringify(root).slice(1, -1), '.'))
  }
  writeFileSync(path.join(half, 'server.js'), `import './${DOOR}'\n${readFileSync(path.join(half, 'server.js'), 'utf8')}`)
  addFront(root, half)
  // Last: it notes places in the files as they are now.
  removePlaceholder(half)
  rmSync(to, { recursive: true, force: true })
  renameSync(half, to)
}

/** @param {string} root @param {string} web */
function addFront(root, web) {
  cpSync(path.join(root, 'scripts/build/front'), path.join(web, 'front'), { recursive: true })
  const server = path.join(web, 'server.js')
  const call = `import { standInFront } from './front/front.mjs'\nstandInFront(import.meta.dirname, '${BASE_PATH_PLACEHOLDER}')`
  writeFileSync(server, `${call}\n${readFileSync(server, 'utf8')}`)
}
