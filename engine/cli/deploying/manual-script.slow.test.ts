import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, expect, test } from 'vitest'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { readyOperators } from '../../adapters/nodes/ready-operators.fixture'
import { createStore } from '../../adapters/prisma/store'
import { bundleOf, feedGraph, termsOf } from '../../runtime/testing/installation.fixture'
import { secondGeneration, testOperators } from '../../runtime/testing/second-generation.fixture'
import { createClient } from '../../sdk/client'
import { serveApi } from './api.fixture'

const installation = await serveInstallation()
const api = await serveApi((_, reply) => reply())
const store = createStore(installation.settings.databaseUrl, { connections: 1 })
const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-manual-'))
afterAll(async () => {
  api.close()
  await store.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})

const graph = feedGraph(installation.source.origin)
const bundle = bundleOf(graph)
const terms = { ...termsOf(bundle, 4), ...secondGeneration(testOperators('North', 'East', 'South', 'West')) }
await readyOperators(store, { signed: { act: { owner: `0x${'11'.repeat(32)}`, terms } }, bundleText: bundle.text })
for (const { address, about } of await store.operators())
  await store.recordPoll({ address, about: { ...about, owners: 'any' }, signedMs: 2, atMs: Date.now(), maxGapMs: 0 })

const manual = readFileSync('docs/reference/api.md', 'utf8')
const blockOf = (start: string) => manual.slice(manual.indexOf(`\`\`\`js\n${start}`) + 6).split('```')[0]
const script = blockOf('import { generateKeyPairSync').replace('http://127.0.0.1:3000', api.url)
const replacing = (from: string, until: string, code: string) =>
  script.slice(0, script.indexOf(from)) + code + script.slice(script.indexOf(until))

test.each([
  ['simulated workers', script, 2, 0],
  ['operators', replacing('const committee =', 'const act', blockOf('const operators')), 2, 4],
  ['the first generation', replacing('const chains =', 'const signature', blockOf('const act')), 1, 0],
])('the deploy script of api.md works with %s', async (_, code, generation, operators) => {
  const file = path.join(folder, 'feed.json')
  writeFileSync(file, JSON.stringify(graph))
  // With `--eval`, the script finds its packages from the working directory, and its arguments start one place earlier.
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', code, 'script', file])
  const [, id] = /id: '(0x[0-9a-f]{64})'/.exec(stdout) ?? []
  const deployment = await createClient({ url: api.url }).getDeployment({ params: { id } })
  expect([deployment.generation, deployment.operators?.length ?? 0]).toEqual([generation, operators])
})
