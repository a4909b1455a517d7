import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { agreeOn } from '../../protocol/agree/agree-on'
import { quorumOf } from '../../protocol/committee/committee'
import type { Observation } from '../../protocol/observe/observation'
import { hashOf } from '../../protocol/observe/witness'
import { judgeAgreement } from '../../protocol/offences/judge-agreement'
import { type OffenceFile, offenceHash, wrongWorkFile } from '../../protocol/offences/offence-file'
import type { Strike, WrongWork } from '../../protocol/offences/strike'
import type { Evidence } from '../../protocol/record/evidence'
import { offenceLevels, slashOf } from '../../simulator/offences/amounts'
import { APPEAL_BLOCKS, caseAt, hearAppeal, openCase } from '../../simulator/offences/appeal'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { feed, makeEvidence } from '../dry-run/evidence.fixture'
import { judgeEvidence } from './judge-evidence'
import { verifyOffence } from './verify-offence'

const catalogue = catalogueOf(bricks)
const copy = <T>(value: T): T => JSON.parse(JSON.stringify(value))
const wrongIn = (strikes: readonly Strike[]) => strikes.filter((strike): strike is WrongWork => strike.level === 3)
const judge = (evidence: Evidence) => judgeEvidence(copy(evidence), catalogue)
/** The check that fails, as `id: detail`. */
const firstDifference = async (file: unknown) => {
  const { checks } = await verifyOffence(copy(file), catalogue)
  const failed = checks.find(({ ok }) => !ok)
  return failed ? `${failed.id}: ${failed.detail}` : 'none'
}

describe('a run’s evidence', () => {
  it('shows no offence when all members are honest', async () => {
    expect(await judge(await makeEvidence())).toEqual([])
  })
  it('names who was late, which costs nothing, and who was wrong, with proof', async () => {
    const evidence = await makeEvidence({ crash: 1, lie: 1 })
    const strikes = await judge(evidence)
    expect(strikes.map(({ kind, level }) => [kind, level])).toEqual([
      ['late', 2],
      ['disproved', 3],
    ])
    const [wrong] = wrongIn(strikes)
    if (!wrong) throw new Error('Nobody was wrong.')
    const file = wrongWorkFile(wrong, evidence)
    expect(await verifyOffence(copy(file), catalogue)).toMatchObject({ ok: true, upheld: true, strike: wrong })
  })
  it('convicts the liars of a run that was refused for them', async () => {
    const evidence = await makeEvidence({ lie: 3 })
    expect(evidence.agreement).toBeNull()
    expect((await judge(evidence)).map(({ kind }) => kind)).toEqual(['disproved', 'disproved', 'disproved'])
  })
  it('convicts nobody of a run that was refused because sources were far apart', async () => {
    const evidence = await makeEvidence({}, undefined, { answer: ({ index }) => `{"price":${1000 * (index + 1)}}` })
    expect(evidence.agreement).toBeNull()
    expect(await judge(evidence)).toEqual([])
  })
  it('convicts a worker that copies the others’ value instead of fetching the source', async () => {
    const evidence = await makeEvidence({}, { body: { values: { agree: { value: '3482.3' } } } })
    const [strike] = await judge(evidence)
    expect(strike).toMatchObject({ kind: 'disproved', worker: evidence.committee.members[0]?.address })
  })
  it('convicts nobody who was shown another input or bundle, or said nothing', async () => {
    const [other, values] = [hashOf('test', 'other'), { agree: { value: '1' } }]
    for (const body of [{ inputHash: other, values }, { bundle: other, values }, { values: {} }])
      expect(wrongIn(await judge(await makeEvidence({}, { body })))).toEqual([])
  })
  it('proves nothing once it was changed', async () => {
    const evidence = await makeEvidence()
    Object.assign(evidence.deployment, { name: 'Another' })
    await expect(judge(evidence)).rejects.toMatchObject({ code: 'evidence_differs' })
  })
})

describe('an appeal', () => {
  const price = (of: number) => ({ answer: ({ index }: { index: number }) => `{"price":${index === 0 ? of : `3482.2${index}`}}` })
  const accuse = async (evidence: Evidence) => {
    const [strike] = wrongIn(await judge(evidence))
    if (!strike) throw new Error('Nobody is accused.')
    const file = wrongWorkFile(strike, evidence)
    return { strike, file, held: openCase(file, 5_000, 100) }
  }
  it('lifts the slash of a worker whose source returned a different value', async () => {
    const { strike, file, held } = await accuse(await makeEvidence({}, undefined, price(4000)))
    expect(strike).toMatchObject({ kind: 'outside', offPercent: expect.stringMatching(/^14\.8/) })
    expect(held).toMatchObject({ heldPha: 500, state: 'open' })
    expect(await verifyOffence(copy(file), catalogue)).toMatchObject({ ok: true, upheld: false })
    expect((await hearAppeal(held, file, catalogue, 200)).state).toBe('lifted')
  })
  it('upholds the slash of a worker that lied', async () => {
    const { file, held } = await accuse(await makeEvidence({ lie: 1 }))
    const ruled = await hearAppeal(held, file, catalogue, 200)
    expect(ruled.state).toBe('slashed')
    await expect(hearAppeal(ruled, file, catalogue, 201)).rejects.toMatchObject({ code: 'appeal_closed' })
  })
  it('is possible for a day; then the slash stands', async () => {
    const { file, held } = await accuse(await makeEvidence({}, undefined, price(4000)))
    expect(caseAt(held, 100 + APPEAL_BLOCKS).state).toBe('open')
    expect(caseAt(held, 101 + APPEAL_BLOCKS).state).toBe('slashed')
    await expect(hearAppeal(held, file, catalogue, 101 + APPEAL_BLOCKS)).rejects.toMatchObject({ code: 'appeal_closed' })
  })
  it('is refused with the proof of another case', async () => {
    const { file } = await accuse(await makeEvidence({}, undefined, price(4000)))
    const { held } = await accuse(await makeEvidence({ lie: 1 }))
    await expect(hearAppeal(held, file, catalogue, 200)).rejects.toMatchObject({ code: 'appeal_proof' })
  })
  it('is won when the proof does not hold', async () => {
    const { strike } = await accuse(await makeEvidence({ lie: 1 }))
    const framed = wrongWorkFile(strike, await makeEvidence())
    expect((await hearAppeal(openCase(framed, 5_000, 100), framed, catalogue, 200)).state).toBe('lifted')
  })
})

describe('a proof of wrong work', async () => {
  const evidence = await makeEvidence({ lie: 2 })
  const strikes = wrongIn(await judgeEvidence(copy(evidence), catalogue))
  const [strike] = strikes
  if (!strike) throw new Error('Nobody was wrong.')
  const file = wrongWorkFile(strike, evidence)

  it('fails against an honest worker, even with a correct content hash', async () => {
    const liars = new Set<string>(strikes.map(({ worker }) => worker))
    const honest = evidence.committee.members.find(({ address }) => !liars.has(address))?.address
    for (const kind of ['outside', 'disproved'] as const) {
      const framed = wrongWorkFile({ ...strike, kind, worker: honest ?? '0x' } as WrongWork, evidence)
      expect(await firstDifference(framed)).toMatch(/^offence: .* shows no such offence/)
    }
  })
  it('does not hold once anything in it was changed', async () => {
    const text = JSON.stringify(file)
    await fc.assert(
      fc.asyncProperty(fc.integer({ min: 0, max: text.length - 1 }), fc.constantFrom('0', '7', 'a', 'x'), async (at, put) => {
        fc.pre(text[at] !== put)
        let changed: OffenceFile
        try {
          changed = JSON.parse(text.slice(0, at) + put + text.slice(at + 1))
        } catch {
          return
        }
        expect(await firstDifference(changed)).not.toBe('none')
      }),
      { numRuns: 60 },
    )
  })
  it('does not hold when what a worker signed is changed and the content hash is recomputed', async () => {
    const changed = copy(file)
    if (changed.kind === 'equivocated') throw new Error('The fixture is of wrong work.')
    Object.assign(changed.evidence.observations[0]?.observation.body.values.agree ?? {}, { value: '1' })
    expect(await firstDifference({ ...changed, contentHash: offenceHash(changed) })).toMatch(/^observations: /)
  })
})

describe('up to f liars', () => {
  const { compiled } = compile(feed, catalogue)
  if (!compiled) throw new Error('The fixture does not compile.')
  const bundle = makeBundle(compiled)
  const run = hashOf('test', 'run')
  const basis = { inputHash: hashOf('test', 'input'), stateHash: hashOf('test', 'state'), bundle: bundle.digest }
  const observationOf = (index: number, value: string): Observation => ({
    body: {
      run,
      worker: `0x${index.toString(16).padStart(40, '0')}`,
      ...basis,
      observedAtMs: 1_000_000 + index,
      values: { agree: { value } },
      settled: {},
      exchangesHash: hashOf('test', 'exchanges'),
    },
    signature: `0x${'00'.repeat(65)}`,
  })

  it('never bring an honest worker above level 2, whatever they state', () => {
    const committee = fc.integer({ min: 4, max: 31 }).chain((n) => {
      const { f } = quorumOf(n)
      return fc.record({
        n: fc.constant(n),
        // Honest workers are 1 % apart at most, half of what a Median allows.
        honest: fc.array(fc.integer({ min: 10_000, max: 10_100 }), { minLength: n - f, maxLength: n - f }),
        lies: fc.array(fc.oneof(fc.integer({ min: -100_000, max: 100_000 }), fc.integer({ min: 9_800, max: 10_300 })), {
          minLength: f,
          maxLength: f,
        }),
      })
    })
    fc.assert(
      fc.property(committee, ({ n, honest, lies }) => {
        const observations = [...honest, ...lies].map((value, index) => observationOf(index + 1, String(value)))
        const result = agreeOn({ bundle, catalogue, run, observations, policy: quorumOf(n), basis })
        if (!result.ok) throw new Error(result.shortfall.message)
        const members = observations.map(({ body }) => body.worker)
        const wrong = wrongIn(judgeAgreement(result.agreement, members, basis)).map(({ worker }) => members.indexOf(worker))
        expect(wrong.filter((index) => index < honest.length)).toEqual([])
      }),
    )
  })
  it('are alone in being convicted by evidence, each with a proof that holds', async () => {
    const stated = fc.oneof(fc.constant('3482.25'), fc.integer({ min: 1, max: 9_000 }).map(String))
    await fc.assert(
      fc.asyncProperty(fc.integer({ min: 0, max: 2 }), stated, async (members, value) => {
        const evidence = await makeEvidence({}, { body: { values: { agree: { value } } }, members })
        const strikes = wrongIn(await judge(evidence))
        const liars = evidence.committee.members.slice(0, members).map(({ address }) => address)
        expect(strikes.map(({ worker }) => worker)).toEqual(liars)
        for (const strike of strikes) expect(await firstDifference(wrongWorkFile(strike, evidence))).toBe('none')
      }),
      { numRuns: 8 },
    )
  })
})

it('costs what the documents of Phala’s network say, and being late costs nothing', () => {
  expect([1, 2, 3, 4].map((level) => offenceLevels[level as 1].part)).toEqual([0.001, 0.01, 0.1, 1])
  expect([slashOf(1, 10_000, 3), slashOf(2, 10_000, 3), slashOf(3, 10_000), slashOf(4, 10_000, 2)]).toEqual([30, 0, 1_000, 10_000])
})
