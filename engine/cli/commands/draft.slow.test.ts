import { spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const phat = (args: string[], input = '') =>
  spawnSync(process.execPath, [path.resolve(import.meta.dirname, '../../../phat.mjs'), ...args], { input, encoding: 'utf8' })

it('writes a sentence’s graph, which dry-runs', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'phat-draft-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const out = path.join(folder, 'feed.json')
  const drafted = phat(['draft', 'ETH/USD every hour, write when it moves 0.5 %', '--answer', 'market=demo', '--out', out])
  expect(drafted).toMatchObject({ status: 0, stdout: '', stderr: expect.stringMatching(/market: .*demo/i) })
  expect(phat(['dry-run', out]).status).toBe(0)
})

it('reads and guards the sources only with --fetch, and reports the status of one that fails', () => {
  const ticker = 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker'
  const sentence = `write the median price from ${ticker} and https://market.demo.invalid/missing hourly`
  const drafted = (...flags: string[]) => JSON.parse(phat(['draft', sentence, '--json', ...flags]).stdout)
  expect(drafted().sources).toMatchObject([{ state: 'unconfirmed' }, { state: 'unconfirmed' }])
  expect(drafted('--fetch')).toMatchObject({
    sources: [{ state: 'proposed' }, { state: 'unconfirmed' }],
    questions: [{ id: 'path-2', choices: [], problem: expect.stringContaining('404') }],
  })
})

it('asks with the answers to copy, and reads a job from standard input', () => {
  expect(phat(['draft', 'a price feed'])).toMatchObject({ status: 1, stderr: expect.stringMatching(/Questions\n.+\n +--answer /) })
  const job = JSON.stringify({ tasks: [{ httpTask: { url: 'https://api.example/p' } }, { jsonParseTask: { path: '$.p' } }] })
  expect(JSON.parse(phat(['draft', '-', '--json'], job).stdout)).toMatchObject({ from: 'switchboard', graph: { format: 'phat.graph/4' } })
})

it('takes no missing file for a sentence, and does not write over the job', () => {
  expect(phat(['draft', 'eth-usd.toml'])).toMatchObject({ status: 3, stderr: expect.stringContaining('cannot be read') })
  expect(phat(['draft', 'job.json', '-o', './job.json'])).toMatchObject({ status: 2, stderr: expect.stringContaining('overwrite') })
})
