// Builds the web app into dist/web. This is a process of its own, so that the supervisor neither blocks on it nor keeps its memory.
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { assembleWeb } from './assemble-web.mjs'
import { ASSEMBLING } from './progress.mjs'

const root = path.resolve(import.meta.dirname, '../..')
const env = { ...process.env, NODE_ENV: /** @type {const} */ ('production'), NEXT_TELEMETRY_DISABLED: '1' }
const { status } = spawnSync(process.execPath, ['node_modules/next/dist/bin/next', 'build'], { cwd: root, stdio: 'inherit', env })
if (status === 0) {
  console.log(ASSEMBLING)
  await assembleWeb(root)
} else process.exitCode = status ?? 1
