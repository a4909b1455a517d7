import { expect, test } from 'vitest'
import { foundersSchema, startsRun } from './act'
import { listLostSettings } from './after-recovery'
import { changesMoreThanOwner, keptTermsOf } from './approvers/check-replacement'
import { deployedName } from './deployed-name'
import { harmOf, withoutConfirmed } from './harm'
import { actMessage } from './message'
import { addressOf } from './owner-key'
import { sampleAct } from './sample-act.fixture'
import {
  committeePolicyOf,
  dropsSimulatedState,
  generationOf,
  lastingTermsOf,
  mayCarryState,
  quorumOfTerms,
  termsHash,
  termsNonceOf,
} from './terms'

const first = sampleAct()
const second = { ...first, terms: { ...first.terms, chains: {} } }
const address = (digit) => `0x${digit.repeat(40)}`

test('only an act with second-generation terms gives its nonce to a run’s outcome', () => {
  expect([first.terms, second.terms].map(generationOf)).toEqual([1, 2])
  expect([first, second, { action: 'pause', nonce: 3 }].map(termsNonceOf)).toEqual([undefined, 17, undefined])
})

test('the hash of terms never changes', () => {
  expect(termsHash(first.terms)).toMatchInlineSnapshot(`"0x2728d6dbd6b55a597966e1d0b112ed3934886b005cdda702628fe5b29b59a97f"`)
})

test.each([
  [1, 0, 1],
  [2, 0, 2],
  [3, 0, 2],
  [4, 1, 3],
  [5, 1, 4],
  [6, 1, 4],
  [7, 2, 5],
  [31, 10, 21],
])('a committee of %i tolerates %i faulty members and has a quorum of %i', (n, f, q) => {
  for (const committee of [{ n, minConfidence: 1 }, { operators: Array(n).fill({}) }])
    expect(quorumOfTerms({ committee })).toEqual({ n, f, q })
})

test('named operators have no policy to draw by', () => {
  expect(() => committeePolicyOf({ committee: { operators: [] } })).toThrow('not drawn')
})

test('only run and retry start a run', () => {
  const actions = ['deploy', 'upgrade', 'pause', 'resume', 'close', 'run', 'transfer', 'retry']
  expect(actions.filter((action) => startsRun({ action }))).toEqual(['run', 'retry'])
})

test.each([
  ['12', true],
  ['01', false],
  ['11', false],
  ['132', false],
])('founders whose addresses repeat the digits %s are valid: %s', (digits, isValid) => {
  expect(foundersSchema.safeParse([...digits].map(address)).success).toBe(isValid)
})

test('an Ethereum owner is shown as its address', () => {
  expect(addressOf(address('a'))).toBe(address('a'))
})

test('a deployment has its graph’s trimmed name, or is untitled', () => {
  expect([{ name: ' Feed ' }, { name: ' ' }].map(deployedName)).toEqual(['Feed', 'Untitled'])
})

test('a warning’s code gives its harm', () => {
  const codes = ['feed_left', 'state_discarded', 'demo_data', 'scaled_twice', 'unlisted']
  expect(codes.map(harmOf)).toEqual(['consumers', 'state', 'data', 'data', 'other'])
})

test('a recovery warns that gas budgets are lost', () => {
  expect(listLostSettings([{ existsHere: false }]).items).toContainEqual(expect.stringContaining('spending has no limit'))
})

test('a recovery refers to the backup only if the installation had every deployment', () => {
  expect(listLostSettings([{ existsHere: true }]).heading).toContain('since the backup')
  expect(listLostSettings([{ existsHere: true }, { existsHere: false }]).heading).toContain('what you used')
})

test.each([
  [{ committee: { n: 4, minConfidence: 1 } }, 'Committee:   n 4, f 1, q 3, confidence 1', 'Confidence: level 1'],
  [{ committee: { n: 4, minConfidence: 2, regions: ['Europe'] } }, 'Region:      Europe', 'Region: "Europe"'],
  [{ committee: { n: 4, minConfidence: 2, regions: ['Europe', 'Asia'] } }, 'Region:      Asia', 'Region: "Asia"'],
  [
    { targets: { a: [{ chain: 'eip155:1', contract: 'randomness' }] } },
    'Target a:    eip155:1 randomness',
    'eip155:1, the randomness contract',
  ],
  [{ validityMs: 90_000 }, 'Validity:    90000 ms a report', 'A report is valid for: 90000 ms'],
  [{ targets: {} }, 'Stake:       1200 test PHA, refundable', 'To: no chain'],
])('the terms %j have the line “%s” in the first text, and “%s” in the second', (change, firstLine, secondLine) => {
  const act = sampleAct({ terms: { ...first.terms, ...change } })
  expect(actMessage(act).split('\n')).toContain(firstLine)
  expect(actMessage({ ...act, text: { version: 2, name: 'Feed', address: addressOf(act.owner) } }).split('\n')).toContain(secondLine)
})

test('the remedy for missing chain terms names the target chains, if there are any', () => {
  const withTargets = (targets) => () => actMessage({ ...first, text: { version: 3 }, terms: { ...first.terms, targets } })
  expect(withTargets({})).toThrow(expect.objectContaining({ remedy: 'Set it to {}.' }))
  expect(withTargets(first.terms.targets)).toThrow(
    expect.objectContaining({ remedy: 'Give it a controller for eip155:1287, eip155:84532.' }),
  )
})

const simulated = first.terms
const operated = { ...simulated, committee: { operators: [] } }
const carried = { ...operated, carriesState: true }

test('state is dropped only by a change to operators who do not carry it', () => {
  expect([operated, carried, simulated].map((next) => dropsSimulatedState(simulated, next))).toEqual([true, false, false])
  expect(dropsSimulatedState(operated, operated)).toBe(false)
})

test.each([
  ['a new deployment', undefined, [false, false, false]],
  ['simulated workers', simulated, [true, true, false]],
  ['operators who were to take it over', carried, [true, true, false]],
  ['other operators', operated, [false, true, false]],
])('whether a client offers to carry the state of %s, if it is kept, rewound or emptied', (_, running, offers) => {
  expect(['keep', 'newest', 'empty'].map((rewind) => mayCarryState(running, rewind))).toEqual(offers)
})

test('neither the next version nor a new owner inherits a term that applies once', () => {
  const running = { ...carried, stateFrom: 3 }
  expect(lastingTermsOf(running)).toEqual(operated)
  expect(keptTermsOf(running)).toBe(keptTermsOf(operated))
  const replacing = (terms) => changesMoreThanOwner({ action: 'upgrade', keyChange: { formerOwner: first.owner }, terms }, running)
  expect([{ ...operated, stakePha: 1 }, carried].map(replacing)).toEqual([false, true])
})

test('the signed text of a retry shows a payday and a declaration, which only a call can have', () => {
  const { terms: _, ...common } = first
  const id = `0x${'ab'.repeat(32)}`
  const retry = { ...common, action: 'retry', text: { version: 2, name: 'Rent', address: addressOf(first.owner) }, deployment: id, run: id }
  expect(actMessage({ ...retry, slot: -1, paydayMs: 0 })).toMatch(/pay a missed payday\n.*\nPayday: 1970-01-01T00:00:00\.000Z\n/)
  expect(actMessage({ ...retry, slot: 0, unpaid: true })).toContain('I declare that this call was not made')
  expect(actMessage({ ...retry, slot: 0 })).not.toMatch(/declare|payday/i)
  expect(() => actMessage({ ...retry, slot: -1, unpaid: true })).toThrow('Only a call')
})

test('a wrong name, a range and a consumer’s problem harm data, and only a quoted name’s warning is not repeated', () => {
  const codes = ['feed_name_differs', 'range_stops_feed', 'consumer_decimals', 'consumer_age', 'consumer_hold']
  expect(new Set(codes.map(harmOf))).toEqual(new Set(['data']))
  const [name, range] = codes.map((code) => ({ code }))
  expect(withoutConfirmed([name, range], [name, range])).toEqual([range])
  expect(withoutConfirmed([name], [range])).toEqual([name])
})
