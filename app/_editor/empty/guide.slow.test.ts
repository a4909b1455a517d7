import { describe, expect, it } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type Graph, newestBrick } from '@/engine/core'
import { addAfter } from '../edit/add-after'
import { putSource } from '../source/list/put-source'
import { addSource } from './add-source'
import { answerGuide, GUIDE_STEPS, guideAnswers, guideChoices, guideStep } from './guide'
import { confirmedAnswer } from './guide.fixture'
import { type GuideChoice, ON_CHAIN } from './triggers'

const catalogue = catalogueOf(bricks)
const ADDRESS = `0x${'1'.repeat(40)}`
const WATCHED: Record<string, Graph['nodes'][number]['config']> = {
  'chain-event': { contract: ADDRESS },
  'chain-threshold': { account: ADDRESS },
  'evm-read': { contract: ADDRESS },
  'feed-read': { contract: ADDRESS },
  notify: { url: 'https://own.test/hook' },
  'substrate-read': { arguments: { key: `0x${'11'.repeat(32)}` } },
}

/** These answers do not depend on the trigger, so they are tried after one only. */
const ONLY_AFTER_CRON = ['csv', 'result', 'contract', 'upkeep', 'balance', 'field', 'steady']

const CSV = 'Status,Price\nopen,3.5\n'
const JSON_BODY = { status: 'open', price: 3.5, time: 1_795_357_920 }

/** Applies an answer. One that opens the dialog confirms a small response. */
function take(graph: Graph, choice: GuideChoice, taken = ''): Graph {
  const { purpose } = choice.source ?? {}
  if (!purpose) return answerGuide(graph, catalogue, choice).graph
  const isCsv = `${taken} ${choice.id}`.includes('csv')
  const when = { [isCsv ? '$[*].Status' : '$.status']: 'open' }
  const answer = confirmedAnswer(
    'own.test/price',
    isCsv ? CSV : JSON_BODY,
    purpose === 'value' ? {} : { when, final: purpose === 'result' },
  )
  if (purpose === 'condition') return putSource(graph, 'sources', answer.source, answer.sample, 0)
  return addSource(graph, catalogue, answer).graph
}

/** Every road through the guide, with the words of its choices. */
function* roads(graph: Graph, skipped: ReadonlySet<string> = new Set(), taken = ''): Generator<{ graph: Graph; taken: string }> {
  const step = guideStep(graph, catalogue, skipped)
  if (step === undefined) return yield { graph, taken }
  for (const choice of guideAnswers(step, { graph, views: compile(graph, catalogue).nodes, catalogue }, bricks)) {
    if (ONLY_AFTER_CRON.includes(choice.id) && step !== 'write' && !taken.startsWith(' cron')) continue
    const passed = choice.id === 'skip' ? new Set([...skipped, step]) : skipped
    yield* roads(take(graph, choice, taken), passed, `${taken} ${choice.id}`)
  }
}

describe('the guide', () => {
  it('asks when, what, how, whether and where, and nothing twice', () => {
    let graph = emptyGraph()
    const asked = []
    for (let step = guideStep(graph, catalogue, new Set()); step !== undefined; step = guideStep(graph, catalogue, new Set())) {
      asked.push(step)
      const [choice] = guideChoices(step, bricks, catalogue)
      if (choice) graph = answerGuide(graph, catalogue, choice).graph
    }
    expect(asked).toEqual(GUIDE_STEPS)
    expect(graph.nodes.map(({ brick }) => brick)).toEqual(['cron', 'price-oracle', 'median', 'deviation', 'feed-write'])
  })

  it('goes on from a brick that was added by hand, whatever its output is called', () => {
    const answer = (graph: Graph, step: (typeof GUIDE_STEPS)[number], id: string) => {
      const choice = guideChoices(step, bricks, catalogue).find((one) => one.id === id)
      if (!choice) throw new Error(id)
      return answerGuide(graph, catalogue, choice).graph
    }
    const looked = answer(answer(emptyGraph(), 'when', 'cron'), 'look', 'feed')
    const formula = newestBrick(catalogue, 'formula')
    if (!formula) throw new Error('formula')
    const drawn = { graph: looked, views: compile(looked, catalogue).nodes, catalogue }
    const worked = addAfter(drawn, { node: 'feed-read' }, formula, { x: 900, y: 0 }).graph
    const graph = answer(answer(worked, 'agree', 'median'), 'write', 'feed')
    expect(graph.wires.slice(-2)).toEqual([
      { from: { node: 'formula', port: 'result' }, to: { node: 'median', port: 'value' } },
      { from: { node: 'median', port: 'value' }, to: { node: 'feed-write', port: 'value' } },
    ])
  })

  it('has every trigger that a chain wakes under one entry', () => {
    expect(new Set(bricks.filter(({ trigger }) => trigger?.watch).map(({ id }) => id))).toEqual(ON_CHAIN)
  })

  it('puts no brick onto its trigger, however tall that is', () => {
    for (const when of guideChoices('when', bricks, catalogue))
      for (const then of [...guideChoices('look', bricks, catalogue), ...guideChoices('write', bricks, catalogue)]) {
        const [trigger, next] = take(take(emptyGraph(), when), then).nodes
        if (!trigger || !next) throw new Error(`${when.id} ${then.id}`)
        const { width, height } = brickLayoutOf(
          trigger,
          newestBrick(catalogue, trigger.brick),
          undefined,
          { inputs: [], outputs: [] },
          true,
        )
        expect(next.position.x > width || next.position.y > height, `${when.id} ${then.id}`).toBe(true)
      }
  })

  it('leads to a workflow that compiles and may be deployed, whatever is chosen', () => {
    // A Substrate event has no outputs until its event is chosen, so its road is tested with the guide’s workflows.
    const ends = [...roads(emptyGraph())].filter(({ taken }) => !taken.includes('substrate-event'))
    expect(ends.length).toBeGreaterThanOrEqual(5 * 3 * 3 * 3 * 2)
    for (const { graph, taken } of ends) {
      // Nobody can guess which contract or account is meant.
      const nodes = graph.nodes.map((node) => ({ ...node, config: { ...node.config, ...WATCHED[node.brick] } }))
      const errors = compile({ ...graph, nodes }, catalogue, { deploying: true }).diagnostics.filter(({ severity }) => severity === 'error')
      expect(`${taken}: ${errors.map(({ code, node }) => `${code} at ${node}`).join()}`).toBe(`${taken}: `)
    }
  }, 300_000)
})
