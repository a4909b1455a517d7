import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import type { FeedLine, RunSummary } from '@/app/_schemas'
import { RunningView } from './running'

const hash = (digit: number): `0x${string}` => `0x${String(digit).repeat(64)}`
const run = (number: number, status: RunSummary['status'], amount: string): RunSummary => ({
  id: hash(number),
  number,
  deploymentId: hash(0),
  deploymentName: 'Feed',
  version: 1,
  status,
  reason: '',
  amount,
  dueMs: number,
  createdMs: number,
  endedMs: number,
  lastSeq: 1,
})
const line: FeedLine = {
  address: `0x${'0'.repeat(40)}` as const,
  description: 'ETH / USD',
  decimals: 4,
  unit: 'ETH/USD',
  band: '0.5',
  version: 1,
  values: [{ runId: hash(1), atMs: 1, amount: '3441.31' }],
}
const show = (of: FeedLine | undefined, ...runs: RunSummary[]) =>
  renderToStaticMarkup(<RunningView name="Feed" line={of} untilMs={9} runs={runs} />)

it('shows what the feed reads, and how the last runs ended, the newest at the right', () => {
  const html = show(line, run(2, 'skipped', '3438.04'), run(1, 'settled', '3441.31'))
  expect(html).toMatch(/>3,441\.31<.*>ETH\/USD</)
  expect(html).not.toContain('3,438.04')
  expect([...html.matchAll(/title="([^"]+)"/g)].map(([, title]) => title)).toEqual(['Run 1: Settled', 'Run 2: Skipped'])
})

it('shows what was written last where there is no feed, and says when there is nothing', () => {
  expect(show(undefined, run(2, 'skipped', '7'), run(1, 'settled', '5'))).toContain('>5<')
  expect(show(undefined)).toContain('No value yet')
})

it('does not claim that there is no value before it has loaded, and says that a first payment failed', () => {
  expect(renderToStaticMarkup(<RunningView name="Feed" line={undefined} untilMs={9} runs={[]} unknown="" />)).not.toContain('No value')
  expect(show(undefined, { ...run(1, 'failed', '5'), result: 'Nothing was paid' })).toContain('>Nothing was paid<')
})

it('stops saying that nothing was paid once a later run is paying', () => {
  const failed = { ...run(1, 'failed', '5'), result: 'Nothing was paid' }
  expect(show(undefined, { ...run(2, 'settling', '5'), result: 'Paying 5 ETH' }, failed)).toContain('>Paying 5 ETH<')
  expect(show(undefined, run(2, 'settling', '5'), failed)).toContain('>Nothing was paid<')
})

it('shows a payment’s allowance until it refills or the version changes, also after many skipped runs', () => {
  const paid = (refillsAtMs: number): RunSummary => ({
    ...run(1, 'settled', '5'),
    result: 'Paid 400 USDC to 3 addresses',
    allowances: [{ left: '600', limit: '1000', unit: 'USDC', refillsAtMs }],
  })
  const skipped = run(30, 'skipped', '5')
  const html = renderToStaticMarkup(<RunningView name="Pay" line={undefined} untilMs={9} runs={[skipped]} older={paid(10)} />)
  expect(html).toMatch(/>Paid 400 USDC to 3 addresses<.*>Allowance left: 600 of 1,000 USDC</)
  expect(show(undefined, paid(9))).toContain('>Allowance refilled to 1,000 USDC<')
  expect(show(undefined, { ...skipped, version: 2 }, paid(10))).not.toContain('Allowance')
})
