import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { failOver } from './failover'

beforeEach(() => void vi.useFakeTimers({ now: 0 }))
afterEach(() => void vi.useRealTimers())

/** Each node is a kind of response and its delay. Returns the attempts, the reported faults, and the time in tenths of a second. */
async function ask(nodes: Record<string, [kind: string, delayMs: number]>, { timeoutMs = undefined, ...ranked } = {}) {
  const reported: string[] = []
  const report = (url: string, { problem }) => reported.push(`${url} ${problem}`)
  const ranking = { order: (urls) => urls, hedgeAfterMs: () => 500, isSlow: () => false, report, ...ranked }
  const respond = (url: string) => {
    const [kind, delayMs] = nodes[url]
    return new Promise((resolve) => setTimeout(resolve, delayMs, { url, kind, fault: kind === 'final' ? undefined : { problem: kind } }))
  }
  const ended = failOver(Object.keys(nodes), respond, { ranking, timeoutMs }).then((tried) => ({ tried, atMs: Date.now() }))
  await vi.runAllTimersAsync()
  const { tried, atMs } = await ended
  return [tried.map(({ url }) => url).join(''), reported, Math.round(atMs / 100)]
}

test.each([
  ['a final response ends the request', { a: ['final', 400], b: ['final', 0] }, {}, ['a', [], 4]],
  ['a fault is reported if another node serves', { a: ['refused', 100], b: ['final', 100] }, {}, ['ab', ['a refused'], 2]],
  ['no node is blamed if all refuse', { a: ['refused', 100], b: ['refused', 100] }, {}, ['ab', [], 2]],
  ['a slow node is overtaken after the hedging delay', { a: ['final', 9_000], b: ['final', 100] }, {}, ['b', ['a was too slow'], 6]],
  ['a node that was asked later is not slow', { a: ['final', 700], b: ['final', 9_000] }, {}, ['a', [], 7]],
  ['a short timeout is shared', { a: ['final', 9_000], b: ['final', 100] }, { timeoutMs: 400 }, ['b', ['a was too slow'], 3]],
  ['a refusal waits for the last node', { a: ['refused', 0], b: ['final', 9_000] }, {}, ['ab', ['a refused'], 90]],
  ['a provisional response waits 3 s', { a: ['provisional', 0], b: ['final', 9_000] }, {}, ['a', ['b was too slow'], 30]],
  ['a slow node gets less', { a: ['provisional', 0], b: ['final', 9_000] }, { isSlow: () => true }, ['a', ['b was too slow'], 5]],
  ['attempts keep the given order', { a: ['final', 0], b: ['refused', 0] }, { order: () => ['b', 'a'] }, ['ab', ['b refused'], 0]],
])('%s', async (_, nodes, options, expected) => expect(await ask(nodes, options)).toEqual(expected))
