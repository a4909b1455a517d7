import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import { verifyOffence } from '../../analysis/offences/verify-offence'
import { phatFeedAbi } from '../../contracts/abi.gen'
import type { FaultPlan } from '../../simulator/faults'
import { catalogueOf } from '../../workflow/compile/resolve'
import { defaultTimeouts } from '../deps'
import {
  deployGraph,
  feedGraph,
  HELD_MS,
  type Installation,
  openInstallation,
  pressRun,
  readerOf,
  untilEnded,
} from '../testing/installation.fixture'

const honest = 1999.25

async function runWith(faults: FaultPlan, n: number) {
  // The grace period is short only where a member never responds, and there the quorum needs all the others. So a slow machine makes nobody late.
  const timeouts = { ...defaultTimeouts, observeMs: 60_000, graceMs: faults.lag ? 200 : 60_000 }
  const installation = await openInstallation({ faults, lagMs: HELD_MS, timeouts })
  const { engine, source } = installation
  await engine.start()
  const deployment = await deployGraph(installation, feedGraph(source.origin), n)
  const detail = await untilEnded(engine, await pressRun(installation, deployment))
  return { installation, deployment, detail }
}

async function answerOf(installation: Installation, deployment: `0x${string}`): Promise<number> {
  const feed = (await installation.engine.getDeployment(deployment)).targets.write?.[0]?.receiver ?? '0x'
  const [, answer] = await readerOf(installation).readContract({ address: feed, abi: phatFeedAbi, functionName: 'latestRoundData' })
  return Number(answer) / 1e8
}

describe.each([
  [{ lie: 2 }, 7],
  [{ collude: 2 }, 7],
  [{ crash: 1, lag: 1 }, 7],
  [{ equivocate: 2 }, 7],
] as [FaultPlan, number][])('with %o of %i members', (faults, n) => {
  let outcome: Awaited<ReturnType<typeof runWith>>
  beforeAll(async () => {
    outcome = await runWith(faults, n)
  })
  afterAll(() => outcome.installation.close())

  test('the run settles at what the honest ones saw', async () => {
    const { installation, deployment, detail } = outcome
    expect(detail.run.status, detail.run.reason).toBe('settled')
    expect(await answerOf(installation, deployment)).toBe(honest)
  })

  test('its evidence convicts the liars, and nobody else', async () => {
    const { installation, detail } = outcome
    const evidence = await installation.engine.getEvidence(detail.run.id)
    const strikes = await judgeEvidence(JSON.parse(JSON.stringify(evidence)), catalogueOf(bricks))
    const counts = (kind: string) => strikes.filter((strike) => strike.kind === kind).length
    expect([counts('disproved'), counts('outside')]).toEqual([(faults.lie ?? 0) + (faults.collude ?? 0), 0])
    // Who signs twice does so only when it signs the report: that stands in no evidence, but in a proof of its own.
    expect(counts('late')).toBe((faults.crash ?? 0) + (faults.lag ?? 0))
  })

  test('whoever signed two reports is struck with a proof that anybody can check', async () => {
    const { engine } = outcome.installation
    const offences = await engine.offences()
    expect(offences.map(({ level }) => level)).toEqual(Array.from({ length: faults.equivocate ?? 0 }, () => 4))
    for (const { run, worker, address, node } of offences) {
      expect(node).toBe('write')
      const proof = JSON.parse(JSON.stringify(await engine.offenceProof(run, worker, 4)))
      const strike = { level: 4, run, worker: address }
      expect(await verifyOffence(proof, catalogueOf(bricks))).toMatchObject({ ok: true, upheld: true, strike })
    }
  })
})

describe.each([[{ lie: 3 }], [{ collude: 3 }]] as [FaultPlan][])('with %o of seven, one more than f', (faults) => {
  let outcome: Awaited<ReturnType<typeof runWith>>
  beforeAll(async () => {
    outcome = await runWith(faults, 7)
  })
  afterAll(() => outcome.installation.close())

  test('the run is refused, and says how far each member was off', async () => {
    const { detail } = outcome
    expect(detail.run.status).toBe('refused')
    const refusal = detail.events.find(({ type }) => type === 'agreement.refused')
    expect(refusal?.data).toMatchObject({ code: 'agreement_shortfall', need: 5, got: 4 })
    const judgements = refusal?.type === 'agreement.refused' ? (refusal.data.judgements.agree ?? []) : []
    expect(judgements).toHaveLength(7)
    expect(judgements.filter(({ inlier }) => !inlier).every(({ offPercent }) => Math.abs(Number(offPercent)) >= 10)).toBe(true)
    expect(detail.settlements).toEqual([])
  })
})
