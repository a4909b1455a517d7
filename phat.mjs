#!/usr/bin/env node
// The command line. In a clone it builds first what its sources changed; an installed package comes built.
import { existsSync } from 'node:fs'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { nodeVersionError } from './scripts/node-version.mjs'

/** @param {string} why @returns {never} */
function refuse(why) {
  console.error(why)
  process.exit(2)
}

const tooOld = nodeVersionError(process.versions.node)
if (tooOld !== undefined) refuse(tooOld)
const root = new URL('.', import.meta.url)
const builder = new URL('scripts/build/programs.mjs', root)
let programs = new URL('dist/', root)
if (existsSync(builder)) {
  const { providePrograms } = await import(builder.href)
  const folder = await providePrograms(fileURLToPath(root), { inChildProcess: true }).catch((/** @type {Error} */ error) =>
    refuse(error.message),
  )
  programs = pathToFileURL(`${folder}/`)
  if (process.argv[2] === 'start' && programs.href !== new URL('dist/', root).href)
    refuse(
      `Cannot write to ${fileURLToPath(root)}, where the web app is built. Take ownership of that folder, or install the package instead.`,
    )
}
const start = new URL('phat.js', programs)
if (!existsSync(start)) refuse('This package was packed without its programs. Pack it with npm, or install it from its address with npm.')
const { main } = await import(start.href)
process.exitCode = await main(process.argv.slice(2))
