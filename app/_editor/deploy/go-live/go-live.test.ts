import { readFileSync } from 'node:fs'
import { parseUnits } from 'viem'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { formatWei } from '@/app/_format/gas'
import { contentOf } from '@/engine/analysis/consequences'
import { graphSchema } from '@/engine/core'
import { readDestinations, withFixedTargets } from '../deploy-form'
import { presetForm } from '../sections/preset-form'
import { addressOfByte, formOf, LOCAL, localChain, someOperators } from '../sheet.fixture'
import { withPlaceholderController } from '../substrate/substrate-terms'
import { loadAnswers, STEPS, saveAnswers, savedFormOf } from './answers'
import { proposeDailyBudget, proposeTopUp } from './proposed-gas'
import { liveChainsOf, stepToShow } from './required-step'

const REAL = 'eip155:8453'
const chains = [
  { ...localChain, local: true },
  { ...localChain, id: REAL, name: 'Base' },
]
const OWNER = addressOfByte(0x77)
const wallet = { owner: OWNER, source: 'ethereum' }
const owner = { key: OWNER, address: OWNER }
const on = (...ids) => formOf({ targets: { write: ids.map((chain) => ({ chain, contract: 'feed' })) }, signer: OWNER })

const demoPayments = contentOf(graphSchema.parse(JSON.parse(readFileSync('public/templates/pay-list.json', 'utf8'))))

afterEach(() => vi.unstubAllGlobals())

describe.each(STEPS.slice(2))('the step “%s”', (step) => {
  it('needs the wallet that it began with, and only real chains', () => {
    const shown = (account, form, content) => stepToShow({ step, owner }, { account, form }, chains, content)
    expect(shown(wallet, on(REAL))).toBe(step)
    for (const account of [null, { ...wallet, source: 'throwaway' }, { ...wallet, owner: addressOfByte(1) }])
      expect(shown(account, on(REAL))).toBe('owner')
    expect(shown(wallet, on(REAL), demoPayments)).toBe('chain')
    for (const form of [on(LOCAL), on(REAL, LOCAL), on('eip155:404')]) expect(shown(wallet, form)).toBe('chain')
  })
})

it('a Safe’s target follows the workflow, whatever was saved', () => {
  const point = { node: 'write', account: { chain: LOCAL } }
  expect(withFixedTargets({ write: [{ chain: REAL, contract: 'safe' }], removed: [] }, [point])).toEqual({
    write: [{ chain: LOCAL, contract: 'safe' }],
  })
})

it('a later visit has the answers, but not the consent', () => {
  const stored = new Map()
  vi.stubGlobal('localStorage', { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => stored.set(key, value) })
  const answered = { ...on(REAL), runBy: 'operators', operators: someOperators(4), approvers: '0x12', confirmed: ['demo data'] }
  saveAnswers('w', { step: 'gas', owner, form: savedFormOf(answered) })
  const preset = { chains: [], hasOperators: true, saved: loadAnswers('w').form }
  const resumed = presetForm(formOf({ signer: OWNER }), preset, [{ node: 'write', feed: {} }], chains)
  expect(resumed).toEqual({ ...answered, confirmed: [] })
  stored.set([...stored.keys()][0], '{"step":')
  expect(loadAnswers('w')).toEqual({ step: 'owner' })
})

it.each([
  ['an Ethereum owner', on(REAL), OWNER],
  ['approvers', { ...on(REAL), approvers: addressOfByte(1) }, addressOfByte(0)],
  ['a Polkadot owner', { ...on(REAL), signer: `0x${'77'.repeat(32)}` }, addressOfByte(0)],
  ['an emptied field', { ...on(REAL), chains: { [REAL]: { controller: '' } } }, addressOfByte(0)],
  ['a trial', on(LOCAL), addressOfByte(0)],
])('the controller that is proposed with %s', (_, form, controller) => {
  expect(Object.values(readDestinations(form, { chains }).terms.chains)).toEqual([{ controller }])
  // The quote’s addresses depend on the controller.
  expect(readDestinations(withPlaceholderController(form), { chains })).toEqual(readDestinations(form, { chains }))
})

it('the proposed budget covers a day on which every run writes, at three times the fee', () => {
  expect(proposeDailyBudget('100', { weiPerMonthAtMost: '30000' })).toBeGreaterThanOrEqual(3100n)
})

it('the proposed gas pays for a month, and is not asked for again after a small rise of the price', () => {
  const wei = (millionths) => String(parseUnits(String(millionths), 12))
  const cost = { weiPerFirstWrite: wei(100), weiPerMonthAtLeast: wei(700) }
  const sent = proposeTopUp({ targetWei: wei(2000), balanceWei: wei(500) }, cost)
  expect(String(sent)).toBe(wei(2600))
  expect(proposeTopUp({ targetWei: wei(2600), balanceWei: wei(500 + 2600) }, cost)).toBe(0n)
  expect(proposeTopUp({ targetWei: wei(2000), balanceWei: null }, cost)).toBeUndefined()
})

it('on a chain whose gas is almost free, the proposed gas is still an amount that can be shown', () => {
  const cost = { weiPerFirstWrite: '100', weiPerMonthAtLeast: '700' }
  expect(formatWei(String(proposeTopUp({ targetWei: '2000', balanceWei: '500' }, cost)))).toBe('0.00000100')
  expect(proposeTopUp({ targetWei: '2000', balanceWei: '5000' }, cost)).toBe(0n)
})

it.each([
  [2000, 0],
  [1999, 1100],
])('gas is asked for only below two thirds of 3000: a balance of %i gets %i', (balance, proposed) => {
  const wei = (millionths) => parseUnits(String(millionths), 12)
  const relayer = { targetWei: String(wei(3000)), balanceWei: String(wei(balance)) }
  expect(proposeTopUp(relayer, { weiPerFirstWrite: '0', weiPerMonthAtLeast: null })).toBe(wei(proposed))
})

it('the proposed budget is the running one and three days of this deployment, rounded up', () => {
  expect([{ weiPerMonthAtMost: '30000' }, undefined].map((cost) => proposeDailyBudget('1050', cost))).toEqual([4100n, 1100n])
})

it('nothing goes live on a read-only chain', () => {
  expect(liveChainsOf([...chains, { id: 'read-only', isWritable: false }]).map(({ id }) => id)).toEqual([REAL])
})

it.each([
  ['gas', 'chain'],
  ['sign', 'sign'],
])('while a contract’s address is incomplete, the step “%s” shows “%s”', (step, shown) => {
  const form = formOf({ targets: { write: [{ chain: REAL, contract: '0x12' }] } })
  expect(stepToShow({ step, owner }, { account: wallet, form }, chains, undefined)).toBe(shown)
})

it('proposes a budget that pays a whole list on one day, although it runs monthly or by hand', () => {
  const list = { weiPerFirstWrite: '7000', lists: [{ node: 'pay', payments: 100, itemsPerWrite: 16, writes: 7 }] }
  const budgets = [null, '7000', '300000'].map((weiPerMonthAtMost) => proposeDailyBudget('0', { ...list, weiPerMonthAtMost }))
  expect(budgets).toEqual([22_000n, 22_000n, 31_000n])
})
