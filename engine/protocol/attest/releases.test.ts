import { expect, test } from 'vitest'
import { actMessage } from '../deploy/message'
import { releasedRanges, releasesInForce } from './releases'

const release = (nonce, untilMs, ...nodes) => ({
  act: { nonce, termsNonce: 0, untilMs, ranges: nodes.map((node) => ({ node, min: '1', max: String(nonce) })) },
})

test('a newer release replaces only the ranges that it names, and they do not return when it ends', () => {
  const all = [release(3, 50, 'b'), release(2, 100, 'a', 'b'), release(1, 200, 'a')]
  const at = (nowMs) => [...releasedRanges(releasesInForce(all, 0, nowMs), nowMs)].map(([node, { max }]) => node + max)
  expect([49, 50, 100].map(at)).toEqual([['a2', 'b3'], ['a2'], []])
  expect(releasesInForce(all, 7, 0)).toEqual([])
})

test('the signed text shows the ranges first, and no name can imitate a line', () => {
  const [owner, deployment] = [`0x${'11'.repeat(20)}`, `0x${'22'.repeat(32)}`]
  const envelope = { text: { version: 2, name: 'Prices', address: owner }, owner, deployment, instance: 'home', nonce: 4, expiryMs: 0 }
  const ranges = [
    { node: 'a', name: 'BTC/USD', min: '35', max: '100' },
    { node: 'b', name: '"\nX', min: '1', max: '2' },
  ]
  expect(
    actMessage({ action: 'release', ...envelope, termsNonce: 1, untilMs: 60_000, ranges }),
  ).toBe(String.raw`Phat Bricks: release held values
Workflow: "Prices"
These ranges pass until: 1970-01-01 00:01 UTC
"BTC/USD": 35 to 100
"\"\u{a}X": 1 to 2
Good until: 1970-01-01 00:00 UTC
Account: ${owner}

Deployment:
${deployment.slice(0, 34)}
${deployment.slice(34)}
It can start one run
Only for the version of act 1
Brick of range 1: "a"
Brick of range 2: "b"
Act number: 4
Installation: home`)
})
