import { zeroAddress } from 'viem'
import { describe, expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { LAST_UNMARKED_RELEASE, OWN_RELEASE, releaseOf } from '../../../protocol/observe/release-mark'
import { wrongWorkFile } from '../../../protocol/offences/offence-file'
import { sealEvidence } from '../../../protocol/record/evidence'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { judgeEvidence } from '../../offences/judge-evidence'
import { verifyOffence } from '../../offences/verify-offence'
import { makeEvidence } from '../evidence.fixture'
import { verifyEvidence } from '../verify-evidence'

const catalogue = catalogueOf(bricks)
const operators = { operators: [...'abcdefg'], terms: { chains: { 'eip155:31337': { controller: zeroAddress } } } }
const onRelease = (count, release = LAST_UNMARKED_RELEASE) => Array(count).fill(release)
/** The first members state a value that today’s bricks do not compute from their recordings. */
const stating = (value, members, releases) =>
  makeEvidence({}, { body: { values: { agree: { value } } }, members }, { ...operators, releases })

async function resultOf(evidence) {
  const { ok, notReplayed, checks } = await verifyEvidence(evidence, catalogue)
  if (notReplayed) return 'signed'
  return ok ? 'verified' : `failed at ${checks.at(-1)?.id}`
}

test.each([
  ['no member differs', 0, 7, 'verified'],
  ['f members of the previous release differ', 2, 2, 'verified'],
  ['all members ran the previous release, and differ', 7, 7, 'signed'],
  ['more than f members ran each release, and those of the previous one differ', 3, 3, 'signed'],
  ['more than f members of this release differ', 3, 0, 'failed at replay'],
  ['more than f members of each release differ', 6, 3, 'failed at replay'],
])('the result if %s', async (_, differing, earlier, result) => {
  expect(await resultOf(await stating('3482.3', differing, onRelease(earlier)))).toBe(result)
})

test('a report that another release computed is signed, and names its brick and that release', async () => {
  const other = (brick) => ({
    ...brick,
    settle: { ...brick.settle, call: (context) => ({ ...brick.settle.call(context), deliveryGas: 1 }) },
  })
  const otherBricks = new Map([...catalogue].map(([key, brick]) => [key, brick.id === 'feed-write' ? other(brick) : brick]))
  const make = (release) => makeEvidence({}, undefined, { ...operators, otherBricks, releases: onRelease(7, release) })
  const { ok, notReplayed, checks, signers } = await verifyEvidence(await make('9.0.0'), catalogue)
  expect([ok, notReplayed]).toMatchObject([false, { bricks: ['Feed write “write”'], releases: ['9.0.0'] }])
  const signatureChecks = ['format', 'bundle', 'owner', 'committee', 'targets', 'observations', 'attestations', 'file']
  expect(checks.filter((check) => check.ok).map(({ id }) => id)).toEqual(signatureChecks)
  expect(signers?.operators.map(({ state }) => state)).toEqual(Array(7).fill('signed'))
  expect(await resultOf(await make(OWN_RELEASE))).toBe('failed at reports')
})

describe('a file that is not replayed', async () => {
  const evidence = await stating('3482.3', 7, onRelease(7))
  const other = await stating('3482.4', 7, onRelease(7))

  test.each([
    ['another payload', (e) => Object.assign(e.reports[0], { payload: '0x00' }), 'attestations'],
    ['another report', (e) => Object.assign(e.reports[0].report, { deliveryGas: 1 }), 'attestations'],
    [
      'the signed report of another set',
      (e) => Object.assign(e, { reports: other.reports, attestations: other.attestations }),
      'attestations',
    ],
    ['too few signatures', (e) => e.attestations.splice(8), 'attestations'],
    ['a smaller set', (e) => e.agreement.members.pop(), 'attestations'],
    ['another observed value', (e) => Object.assign(e.observations[0].observation.body, { values: {} }), 'observations'],
    ['other terms', (e) => Object.assign(e.deployment.signedAct.act.terms, { stakePha: 101 }), 'owner'],
  ])('fails with %s, even if it is sealed again', async (_, change, id) => {
    const changed = structuredClone(evidence)
    change(changed)
    expect(await resultOf(sealEvidence(changed))).toBe(`failed at ${id}`)
  })

  test('fails if an unsigned part was changed', async () => {
    expect(await resultOf({ ...evidence, run: { ...evidence.run, reason: 'Other.' } })).toBe('failed at file')
  })

  test('shows no offence', async () => {
    expect(await judgeEvidence(evidence, catalogue)).toEqual([])
  })
})

test.each([
  ['removed', (exchanges) => exchanges.pop()],
  ['changed', (exchanges) => Object.assign(exchanges.at(-1).request, { url: 'release:9.0.0' })],
])('a file fails if a mark was %s', async (_, change) => {
  const evidence = await makeEvidence()
  const [recorded] = evidence.observations
  expect(releaseOf(recorded)).toBe(OWN_RELEASE)
  change(recorded.exchanges)
  expect(await resultOf(sealEvidence(evidence))).toBe('failed at observations')
})

test('only a member of this release is disproved, and one of another is no outlier for its release alone', async () => {
  const [strike, ...others] = await judgeEvidence(await stating('9000', 1, []), catalogue)
  expect([strike?.kind, others]).toEqual(['disproved', []])
  const earlier = await stating('9000', 1, onRelease(1))
  expect(await judgeEvidence(earlier, catalogue)).toEqual([])
  expect(await verifyOffence(wrongWorkFile(strike, earlier), catalogue)).toMatchObject({
    ok: false,
    upheld: false,
    notReplayed: { releases: [LAST_UNMARKED_RELEASE] },
  })
  expect(await judgeEvidence(await stating('9000', 1, onRelease(7)), catalogue)).toMatchObject([{ kind: 'outside' }])
})
