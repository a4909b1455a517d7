import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { graphOf, NOW_MS } from '../../analysis/stress/stress.fixture'
import { command } from './stress'

const URL = 'https://a.example/p'
const guarded = graphOf(
  {
    fetch: ['http-fetch', { url: URL }],
    select: ['json-select', { path: '$.price', as: 'decimal' }],
    bound: ['bound', { min: '300', max: '30000' }],
    agree: ['median'],
    feed: ['feed-write'],
  },
  'trigger.run>fetch.run fetch.body>select.json select.value>bound.value bound.value>agree.value agree.value>feed.value',
)
const sourceless = graphOf({ count: ['counter'], feed: ['feed-write'] }, 'trigger.run>count.run count.value>feed.value')

it.each([
  ['an incomplete test', guarded, {}, [0, 3]],
  ['a case that reaches the chain', guarded, { time: NOW_MS / 1000 }, [1, 1]],
  ['a test that leaves nothing out', sourceless, {}, [0, 0]],
])('exit codes of %s, without and with --strict', async (_, graph, fields, codes) => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-stress-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [file, recording] = [path.join(folder, 'feed.json'), path.join(folder, 'recording.json')]
  const reply = { status: 200, headers: {}, body: JSON.stringify({ price: 3000, ...fields }), receivedAtMs: NOW_MS }
  writeFileSync(file, JSON.stringify(graph))
  writeFileSync(recording, JSON.stringify([{ request: { method: 'GET', url: URL, headers: { accept: 'application/json' } }, reply }]))
  vi.spyOn(console, 'log').mockReturnValue()
  const run = (...flags: string[]) => command.run([file, '--http-replay', recording, ...flags])
  expect([await run(), await run('--strict')]).toEqual(codes)
})
