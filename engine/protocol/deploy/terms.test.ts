import { expect, test } from 'vitest'
import { foundersSchema, startsRun } from './act'
import { listLostSettings } from './after-recovery'
import { deployedName } from './deployed-name'
import { harmOf } from './harm'
import { addressOf } from './owner-key'
import { sampleAct } from './sample-act.fixture'
import { generationOf, policyOf, termsHash, termsNonceOf } from './terms'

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

test('named operators have no policy to draw by', () => {
  expect(() => policyOf({ committee: { operators: [] } })).toThrow('not drawn')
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
  expect(['feed_left', 'state_discarded', 'demo_data', 'unlisted'].map(harmOf)).toEqual(['consumers', 'state', 'data', 'other'])
})

test('a recovery refers to the backup only if the installation had every deployment', () => {
  expect(listLostSettings([{ existsHere: true }]).heading).toContain('since the backup')
  expect(listLostSettings([{ existsHere: true }, { existsHere: false }]).heading).toContain('what you used')
})
