import fc from 'fast-check'
import { expect, test } from 'vitest'
import { canonicalJson } from '../../../bricks/kit'
import type { OwnerAct } from './act'
import { actMessage } from './message'
import { sampleAct } from './sample-act.fixture'

/** One key, written for no chain and for Kusama. */
const ADDRESS = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
const KUSAMA = 'HNZata7iMYWmk5RvZRTiAsSDhV8366zq2YGb3tLH5Upf74F'

const act: fc.Arbitrary<OwnerAct> = fc
  .record({
    text: fc.option(
      fc.record({
        version: fc.constant(2 as const),
        name: fc.oneof(
          fc.constantFrom('Feed', 'Feed\nTo: no chain', 'Fèed', 'Fe\u0300ed', 'a" b', 'a\\" b'),
          fc.string({ minLength: 1, maxLength: 60, unit: 'binary' }),
        ),
        address: fc.constantFrom(ADDRESS, KUSAMA),
      }),
      { nil: undefined },
    ),
    instance: fc.constantFrom('phat-1', 'phat-2', 'phat-1 x'),
    nonce: fc.integer({ min: 0, max: 3 }),
    expiryMs: fc.integer({ min: 0, max: 3 }),
    terms: fc.record({
      bundleId: fc.constantFrom(`b${'a'.repeat(30)}`, `b${'c'.repeat(30)}`),
      targets: fc.dictionary(
        fc.constantFrom('a', 'b', 'a-b'),
        fc.array(
          fc.record({
            chain: fc.constantFrom('eip155:1', 'eip155:12'),
            contract: fc.constantFrom('feed' as const, `0x${'11'.repeat(20)}`),
          }),
          {
            minLength: 1,
            maxLength: 2,
          },
        ),
      ),
      committee: fc.record(
        {
          n: fc.integer({ min: 1, max: 31 }),
          minConfidence: fc.integer({ min: 1, max: 5 }),
          regions: fc.array(fc.constantFrom('Asia', 'Europe'), { minLength: 1, maxLength: 2 }),
        },
        { requiredKeys: ['n', 'minConfidence'] },
      ),
      stakePha: fc.integer({ min: 1, max: 20 }),
      validityMs: fc.constantFrom(60_000, 60_001, 600_000),
    }),
  })
  .map(({ text, ...change }) => sampleAct(text ? { ...change, text } : change))

test('every text is printable ASCII, and two acts share one only when they are the same act', () => {
  fc.assert(
    fc.property(act, act, (a, b) => {
      expect(actMessage(a)).toMatch(/^[\x20-\x7e\n]+$/)
      expect(actMessage(a) === actMessage(b)).toBe(canonicalJson(a) === canonicalJson(b))
    }),
  )
})

const text = { version: 2, name: 'Feed', address: ADDRESS }
const { terms, ...common } = sampleAct()
const deployment = `0x${'ab'.repeat(16)}${'cd'.repeat(16)}`

test.each([
  ['upgrade', 'Phat Bricks new version', 'Phat Bricks: new version of a deployment'],
  ['pause', 'Phat Bricks pause', 'Phat Bricks: pause a deployment'],
  ['resume', 'Phat Bricks resume', 'Phat Bricks: resume a deployment'],
  ['close', 'Phat Bricks close, stake returned', 'Phat Bricks: close a deployment, stake returned'],
  ['run', 'Phat Bricks run now', 'Phat Bricks: run a deployment now'],
])('the first two texts of the action %s have its own title, and name the deployment', (action, firstTitle, secondTitle) => {
  const act = { ...common, action, deployment, ...(action === 'upgrade' && { terms }) }
  const [first, second] = [actMessage(act), actMessage({ ...act, text })]
  expect([first, second].map((message) => message.split('\n')[0])).toEqual([firstTitle, secondTitle])
  expect(first).toContain(`\nDeployment:  ${deployment}\n`)
  expect(second).toContain(`\nDeployment:\n0x${'ab'.repeat(16)}\n${'cd'.repeat(16)}\n`)
  expect([first, second].map((message) => message.includes(terms.bundleId))).toEqual(Array(2).fill(action === 'upgrade'))
})

test.each([
  ['first', {}],
  ['second', { text }],
])('the %s text refuses an installation or a brick id that it cannot show exactly', (_, version) => {
  const withBrick = (id) => ({ terms: { ...terms, targets: { [id]: terms.targets.n6 } } })
  const instances = ['', ' a', 'a ', 'a\nb', 'a\tb', 'aäb'].map((instance) => ({ instance }))
  for (const change of [...instances, ...['', 'a b', 'a\nb', 'a'.repeat(65)].map(withBrick)])
    expect(() => actMessage(sampleAct({ ...version, ...change }))).toThrow(expect.objectContaining({ code: 'act_unprintable' }))
  for (const change of [{ instance: 'a' }, { instance: 'a b' }, withBrick('a'.repeat(64))])
    expect(() => actMessage(sampleAct({ ...version, ...change }))).not.toThrow()
})
