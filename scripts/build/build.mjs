// npm run build: everything that runs, into dist/, as a package has it. npm start and npx phat build by themselves what they need.
import { spawnSync } from 'node:child_process'
import { statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { assembleWeb } from './assemble-web.mjs'
import { readNotices, writeNotices } from './notices.mjs'
import { keepOnlyPrograms, providePrograms } from './programs.mjs'
import { buildSdk } from './sdk.mjs'
import { buildIfChanged, isWebBuilt } from './web.mjs'

const root = path.resolve(import.meta.dirname, '../..')

async function buildWeb() {
  const args = ['node_modules/next/dist/bin/next', 'build']
  const env = { ...process.env, NODE_ENV: /** @type {const} */ ('production'), NEXT_TELEMETRY_DISABLED: '1' }
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env })
  if (status !== 0) throw new Error('The web app failed to build. See the output above.')
  assembleWeb(root)
}

await providePrograms(root)
// Programs that run in this clone may still need those of earlier builds; a package does not.
if (['prepack', 'prepare'].includes(process.env.npm_lifecycle_event ?? '')) keepOnlyPrograms(root)
await buildSdk(root)
await buildIfChanged(root, buildWeb, { say: (line) => console.log(line) })
if (!isWebBuilt(root)) throw new Error('Sources changed while they were built. Build again.')
const timeOf = (/** @type {string} */ file) => statSync(path.join(root, 'dist', file), { throwIfNoEntry: false })?.mtimeMs ?? 0
if (timeOf('NOTICES.txt') < Math.max(timeOf('built.json'), timeOf('web-sources')))
  writeFileSync(path.join(root, 'dist/NOTICES.txt'), writeNotices(await readNotices(root)))
