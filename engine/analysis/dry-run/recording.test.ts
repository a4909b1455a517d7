import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import { LAST_UNMARKED_RELEASE } from '../../protocol/observe/release-mark'
import type { Evidence } from '../../protocol/record/evidence'
import { catalogueOf } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { recordedCommittee } from './dry-committee'
import { dryRun } from './dry-run'
import { feed, makeEvidence } from './evidence.fixture'
import { recordingOf } from './recording'

async function replay(evidence: Evidence, graph: Graph = feed, live: (url: string) => string | undefined = () => undefined) {
  const recording = recordingOf(evidence)
  const asked: string[] = []
  const result = await dryRun({
    graph,
    catalogue: catalogueOf(bricks),
    members: recordedCommittee('any', recording.members),
    rosterSize: recording.rosterSize,
    seed: 'any',
    recording,
    httpOf: () => ({
      async request({ url }) {
        asked.push(url)
        const body = live(url)
        if (body === undefined) throw new Fault('http_unreachable', 'Nobody is there.', { remedy: '' })
        return { status: 200, headers: { 'content-type': 'application/json' }, body, receivedAtMs: 0 }
      },
    }),
    clock: { nowMs: () => 0 },
    tick: () => 0,
  })
  return { result, asked }
}

describe('a past run played again', () => {
  it.each([
    ['this release', []],
    ['several releases', [LAST_UNMARKED_RELEASE, '9.0.0']],
  ])('gives the agreed values, the payload and even the digest of its evidence, with members of %s', async (_, releases) => {
    const evidence = await makeEvidence({}, undefined, { releases })
    const { result, asked } = await replay(evidence)
    expect(asked).toEqual([])
    expect(result.agreed).toEqual(evidence.agreement?.values)
    expect(result.report).toMatchObject({ setHash: evidence.agreement?.setHash, observedAtMs: evidence.agreement?.nowMs })
    expect(result.report?.slots.map(({ payload, digest }) => ({ payload, digest }))).toEqual(
      evidence.reports.map(({ payload, digest }) => ({ payload, digest })),
    )
    expect(result.observations.map(({ worker }) => worker)).toEqual(evidence.committee.members.map(({ address }) => address))
  })
  it('misses the members that missed it', async () => {
    const evidence = await makeEvidence({ crash: 2 })
    const { result } = await replay(evidence)
    expect(result.observations.filter(({ judged }) => judged === 'crashed')).toHaveLength(2)
    expect(result.agreed).toEqual(evidence.agreement?.values)
  })
  it('asks now what an edited workflow asks anew, and says so', async () => {
    const evidence = await makeEvidence()
    const edited: Graph = {
      ...feed,
      nodes: feed.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { url: 'https://api.example.com/other' } } : node)),
    }
    const { result, asked } = await replay(evidence, edited, () => '{"price":5}')
    expect(asked).toHaveLength(7)
    expect(result.agreed).toMatchObject({ agree: { value: '5' } })
    expect(result.steps.fetch).toMatchObject({ reason: 'Not in the recording, so it was requested live.' })
  })
  it('needs no request for an edit behind what was asked', async () => {
    const evidence = await makeEvidence()
    const edited: Graph = {
      ...feed,
      nodes: feed.nodes.map((node) => (node.id === 'agree' ? { ...node, config: { tolerance: '5' } } : node)),
    }
    const { result, asked } = await replay(evidence, edited)
    expect(asked).toEqual([])
    expect(result.ok).toBe(true)
  })
})
