import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { wrongWorkFile } from '../../protocol/offences/offence-file'
import { type Evidence, sealEvidence } from '../../protocol/record/evidence'
import { operatorsIn } from '../../protocol/record/evidence-members'
import { catalogueOf } from '../../workflow/compile/resolve'
import { judgeEvidence } from '../offences/judge-evidence'
import { verifyOffence } from '../offences/verify-offence'
import { type EvidenceOptions, makeEvidence } from './evidence.fixture'
import { recordingOf } from './recording'
import { termsIn } from './verify/replay'
import { verifyEvidence } from './verify-evidence'

const catalogue = catalogueOf(bricks)
const CHAIN = 'eip155:31337'
const address = (byte: string) => `0x${byte.repeat(20)}` as const
const operators = ['Ada', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus']
const chains = { [CHAIN]: { controller: address('c0') } }
const make = (options: EvidenceOptions = {}, terms: Partial<DeploymentTerms> = {}) =>
  makeEvidence({}, undefined, { ...options, terms: { chains, ...terms } })

type Change = (evidence: Evidence) => unknown

/** Changes a copy, seals it again as a forger would, and returns the failing check as `id: detail`. */
async function firstDifference(evidence: Evidence, change: Change = () => {}) {
  const changed: Evidence = JSON.parse(JSON.stringify(evidence))
  change(changed)
  const failed = (await verifyEvidence(sealEvidence(changed), catalogue)).checks.find(({ ok }) => !ok)
  return failed ? `${failed.id}: ${failed.detail}` : 'none'
}
const target = (change: object) => (evidence: Evidence) => Object.assign(evidence.targets.write?.[0] ?? {}, change)
const member = (change: object) => (evidence: Evidence) => Object.assign(evidence.committee.members[1] ?? {}, change)
const founders = (list: string[]) => (evidence: Evidence) => Object.assign(evidence.deployment, { founders: list })

describe('evidence of named operators', async () => {
  const evidence = await make({ operators })

  it('verifies, and says what it does not prove', async () => {
    const { ok, checks, signers } = await verifyEvidence(evidence, catalogue)
    expect(checks.filter((check) => !check.ok)).toEqual([])
    expect(ok).toBe(true)
    expect(checks.find(({ id }) => id === 'committee')).toMatchObject({ title: expect.stringContaining('list of operators') })
    expect(signers?.operators).toEqual(operatorsIn(evidence)?.map((operator) => ({ ...operator, state: 'signed' })))
    expect(signers?.limits.join(' ')).toMatch(/does not prove that these operators are the deployment’s current signer set/)
  })

  it('says who only observed and who is missing', async () => {
    const crashed = await makeEvidence({ crash: 1 }, undefined, { operators, terms: { chains } })
    const heard = crashed.observations.map(({ observation }) => observation.body.worker)
    const attestations = crashed.attestations.filter(({ worker, slot }) => heard.includes(worker) && (worker !== heard[0] || slot < 0))
    const { signers } = await verifyEvidence(sealEvidence({ ...crashed, attestations }), catalogue)
    const states = crashed.committee.members.map(({ address }) =>
      address === heard[0] ? 'observed' : heard.includes(address) ? 'signed' : 'missing',
    )
    expect(signers?.operators.map(({ state }) => state)).toEqual(states)
    expect(signers?.limits.at(-1)).toMatch(/missing signature does not prove/)
  })

  it.each<[string, Change, RegExp]>([
    ['founder', founders([address('01')]), /^owner: deployment\.founders/],
    ['anchor', target({ anchor: address('01') }), /^targets: targets\.write\.0\.anchor/],
    ['receiver', target({ receiver: address('01') }), /^targets: targets\.write\.0\.receiver/],
    ['chain', target({ chain: 'eip155:1' }), /^targets: targets\.write\.0\.chain/],
    ['kind of receiver', target({ feed: false }), /^targets: targets\.write\.0\.feed/],
    ['multiplier', target({ deliveryMultiplier: 4 }), /^targets: targets\.write\.0\.deliveryMultiplier/],
    ['set version', target({ setVersion: 2 }), /^attestations: /],
    ['list of targets', (e) => e.targets.write?.push(...e.targets.write), /^targets: The number of targets\.write/],
    ['controller', (e) => Object.assign(termsIn(e).chains?.[CHAIN] ?? {}, { controller: address('01') }), /^owner: The signature/],
    ['operator name', member({ name: 'Mallory' }), /^committee: committee\.members\.1\.name/],
    ['operator address', member({ address: address('01') }), /^committee: committee\.members\.1\.address/],
    ['number of operators', (e) => e.committee.members.pop(), /^committee: The number of committee\.members/],
    ['operator with a roster field', member({ city: 'Oslo' }), /^format: .* “committee\.members\.1\.city”/],
  ])('refuses an altered %s', async (_, change, expected) => {
    expect(await firstDifference(evidence, change)).toMatch(expected)
  })

  it('refuses the feed of another controller or history, although the terms are validly signed', async () => {
    for (const chain of [{ controller: address('c1') }, { controller: address('c0'), keepsAll: true as const }]) {
      const other = await make({ operators }, { chains: { [CHAIN]: chain } })
      expect(await firstDifference(other)).toBe('none')
      expect(await firstDifference({ ...other, targets: evidence.targets })).toMatch(/^targets: targets\.write\.0\.receiver/)
    }
  })

  it('derives the id from the founders after an upgrade, whose act does not list them', async () => {
    const upgraded = await make({ operators, upgradeOf: [address('0a'), address('0b')] })
    expect(await firstDifference(upgraded)).toBe('none')
    expect(await firstDifference(upgraded, founders([address('0a'), address('0c')]))).toMatch(/^owner: deployment\.id/)
  })

  it('checks an inherited feed, and the multiplier of other contracts only', async () => {
    const scaled = { [CHAIN]: { controller: address('c0'), deliveryMultiplier: 4 } }
    const write = [
      { chain: CHAIN, contract: address('aa') },
      { chain: CHAIN, contract: address('bb'), feed: true as const },
    ]
    const both = await make({ operators }, { chains: scaled, targets: { write } })
    expect(both.targets.write?.map(({ feed, deliveryMultiplier }) => [feed, deliveryMultiplier])).toEqual([
      [false, 4],
      [true, undefined],
    ])
    expect(await firstDifference(both)).toBe('none')
    expect(await firstDifference(both, target({ deliveryMultiplier: 16 }))).toMatch(/^targets: .*deliveryMultiplier is 16/)
    const moved = (e: Evidence) => Object.assign(e.targets.write?.[1] ?? {}, { receiver: address('01') })
    expect(await firstDifference(both, moved)).toMatch(/^targets: targets\.write\.1\.receiver/)
  })

  it('names a lying operator in the proof of its offence', async () => {
    const lied = await makeEvidence({ lie: 1 }, undefined, { operators, terms: { chains } })
    const [strike] = await judgeEvidence(lied, catalogue)
    if (strike?.level !== 3) throw new Error('The liar was not found.')
    const name = operatorsIn(lied)?.find(({ address }) => address === strike.worker)?.name
    const { checks } = await verifyOffence(wrongWorkFile(strike, lied), catalogue)
    expect(checks.at(-2)?.detail).toContain(`${name} (${strike.worker}) stated a value`)
    expect(checks.at(-1)?.detail).toContain('nothing is slashed')
  })

  it('keeps the operators’ names in a recording', () => {
    expect(recordingOf(evidence).members.map(({ operator }) => operator)).toEqual(operatorsIn(evidence)?.map(({ name }) => name))
  })
})

describe('evidence of simulated workers in the second generation', async () => {
  const [evidence, named, first] = await Promise.all([make(), make({ operators }), makeEvidence()])

  it('verifies, and says that one installation holds the keys', async () => {
    const { ok, signers } = await verifyEvidence(evidence, catalogue)
    expect(ok).toBe(true)
    expect(signers?.operators).toEqual([])
    expect(signers?.limits.join(' ')).toMatch(/one installation holds all their keys.*keys of their own.*with --rpc/)
  })

  it('accepts a write that was made before a restore, which the first generation never skips', async () => {
    const skip = (e: Evidence) => Object.assign(e.settlements[0] ?? {}, { status: 'written_before_restore' })
    expect(await firstDifference(evidence, skip)).toBe('none')
    expect(await firstDifference(first, skip)).toMatch(/^attestations: .*0 of 1 settlements are final/)
  })

  it('cannot pass for a run of operators, nor the reverse', async () => {
    const swap = (from: Evidence) => (e: Evidence) => Object.assign(e, { committee: from.committee })
    expect(await firstDifference(evidence, swap(named))).toMatch(/^committee: The file names operators/)
    expect(await firstDifference(named, swap(evidence))).toMatch(/^committee: The owner signed a list of operators/)
  })

  it.each(['phat.evidence/1', 'phat.evidence/2'])('is refused as %s without its founders', async (format) => {
    const stripped = (e: Evidence) => {
      Reflect.deleteProperty(e.deployment, 'founders')
      Reflect.deleteProperty(e.committee, 'kind')
      Object.assign(e, { format })
    }
    expect(await firstDifference(evidence, stripped)).toMatch(/^owner: The signed terms are for the second generation/)
  })

  it('is not a format for first-generation terms', async () => {
    const promoted = (e: Evidence) => {
      Object.assign(e.deployment, { founders: [address('01')] })
      Object.assign(e.committee, { kind: 'drawn' })
      Object.assign(e, { format: 'phat.evidence/3' })
    }
    expect(await firstDifference(first, promoted)).toMatch(/^owner: The signed terms are for the first generation/)
    expect(await verifyEvidence(first, catalogue)).not.toHaveProperty('signers')
  })
})
