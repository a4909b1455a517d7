import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type Graph } from '@/engine/core'
import { deployDisabledReason } from '../commands/workflow'
import { addNode } from '../edit/nodes'
import { withPrice } from '../edit/plumbing/builder.fixture'
import { answerGuide, guideChoices, guideStep } from '../empty/guide'
import { compileGraph } from '../state/compiled'
import { deployBlockers } from './missing'

const catalogue = catalogueOf(bricks)
const missing = (graph: Graph) => deployBlockers(compileGraph(graph, catalogue)).map(({ code }) => code)

describe('what is missing for a deployment', () => {
  it('names the trigger and the write on an empty canvas', () => {
    expect(missing(emptyGraph())).toEqual(['no_trigger', 'no_settle'])
  })

  it('shrinks with each answer of the guide, to nothing', () => {
    let graph = emptyGraph()
    for (let step = guideStep(graph, catalogue, new Set()); step !== undefined; step = guideStep(graph, catalogue, new Set())) {
      expect(missing(graph)).not.toEqual([])
      const [choice] = guideChoices(step, bricks, catalogue)
      if (choice) graph = answerGuide(graph, catalogue, choice).graph
    }
    expect(missing(graph)).toEqual([])
  })

  it('asks for no write to a chain where somebody is told', () => {
    const { graph } = addNode(emptyGraph(), { id: 'notify', version: 1 }, { x: 0, y: 0 })
    expect(missing(graph)).not.toContain('no_settle')
  })

  it('names the thresholds of a new Hysteresis', () => {
    const builder = withPrice().add('hysteresis').add('feed-write')
    const refusal = () => deployDisabledReason({ graph: builder.graph(), state: builder.state() })
    expect(missing(builder.graph())).toEqual(['setting_missing', 'setting_missing'])
    expect(refusal()).toContain('“On at”')
    builder.set('hysteresis', 'upper', '3000').set('hysteresis', 'lower', '2900')
    expect(refusal()).toBeUndefined()
  })

  it('lists the steps in the order of the flow', () => {
    const { graph } = addNode(emptyGraph(), { id: 'median', version: 1 }, { x: 0, y: 0 })
    expect(missing(graph)).toEqual(['no_trigger', 'unwired_input', 'no_settle'])
  })
})
