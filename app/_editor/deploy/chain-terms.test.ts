import { zeroAddress } from 'viem'
import { expect, it } from 'vitest'
import type { DeploymentTerms } from '@/engine/core'
import { type ChainDraft, hasGroupOn, readChains } from './chain-terms'
import { draftOfConsumer } from './consumer/consumer-draft'
import { addressOfByte, formOf, LOCAL, localChain, runningTerms } from './sheet.fixture'

const own = [{ chain: LOCAL, contract: 'feed' }]
const cheaper = { cheaperAsGroup: [LOCAL] }
const takenOver = [{ chain: LOCAL, contract: addressOfByte(9), feed: true as const }]
const grouped: DeploymentTerms = { ...runningTerms, chains: { [LOCAL]: { controller: zeroAddress, group: true } } }

function termsOf(targets: DeploymentTerms['targets'], running?: DeploymentTerms, draft?: Partial<ChainDraft>) {
  const form = formOf({ ...cheaper, ...(draft && { chains: { [LOCAL]: { controller: '', ...draft } } }) }, running)
  const read = readChains(targets, form, { chains: [{ ...localChain, deliveryMultiplier: 4 }], running })
  return read.ok ? read.chains[LOCAL] : read.missing
}

it('preselects a group, with the chain’s multiplier, only for two or more own feeds of a new deployment', () => {
  const separate = { controller: zeroAddress }
  expect(termsOf({ a: own, b: own })).toEqual({ ...separate, group: true, deliveryMultiplier: 4 })
  expect(termsOf({ a: own })).toEqual(separate)
  expect(termsOf({ a: own, b: takenOver })).toEqual(separate)
  expect(termsOf({ a: own, b: [{ chain: 'eip155:10', contract: 'feed' }] })).toEqual(separate)
})

it('keeps what an upgrade has signed, however many feeds it gets', () => {
  expect(termsOf({ a: own, b: own }, runningTerms)).toEqual({ controller: zeroAddress })
  expect(termsOf({ a: own }, grouped)).toMatchObject({ group: true })
})

it('follows the owner’s choice, unless the chain has no feed', () => {
  expect(termsOf({ a: own, b: own }, undefined, { group: false })).toEqual({ controller: zeroAddress })
  expect(termsOf({ a: own }, undefined, { group: true })).toMatchObject({ group: true })
  expect(termsOf({ a: [{ chain: LOCAL, contract: addressOfByte(9) }] }, undefined, { group: true })).not.toHaveProperty('group')
})

it('preselects no group on a chain where it can cost more', () => {
  const read = readChains({ a: own, b: own }, formOf(cheaper), { chains: [{ ...localChain, isGroupCostly: true }] })
  expect(read.chains[LOCAL]).not.toHaveProperty('group')
})

it('preselects no group where an outsider can cut its report short, but keeps a running one', () => {
  const hasGroup = (running) => hasGroupOn({ id: LOCAL, isGroupUnsafe: true }, { ...formOf(cheaper), targets: { a: own, b: own } }, running)
  expect([hasGroup(undefined), hasGroup(grouped)]).toEqual([false, true])
})

it('gives a group of existing feeds the controller that was entered', () => {
  const controller = addressOfByte(7)
  expect(termsOf({ a: takenOver }, runningTerms, { controller, group: true })).toMatchObject({ controller, group: true })
  expect(termsOf({ a: takenOver }, runningTerms, { controller })).toEqual({ controller: zeroAddress })
})

it('preselects separate feeds with 16 rounds unless the quote finds a group cheaper', () => {
  expect(readChains({ a: own, b: own }, formOf(), { chains: [localChain] }).chains[LOCAL]).toEqual({ controller: zeroAddress })
})

it('gives new feeds the history that their consumer needs, and never changes that of running ones', () => {
  function keepsAll(readsHistory: boolean, running?: DeploymentTerms) {
    const form = formOf({ consumer: draftOfConsumer({ kind: 'own', readsHistory }) }, running)
    return readChains({ write: own }, form, { chains: [localChain], running }).chains[LOCAL].keepsAll === true
  }
  const full: DeploymentTerms = { ...runningTerms, chains: { [LOCAL]: { controller: zeroAddress, keepsAll: true } } }
  expect([keepsAll(true), keepsAll(false), keepsAll(true, runningTerms), keepsAll(false, full)]).toEqual([true, false, false, true])
})
