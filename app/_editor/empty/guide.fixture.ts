import { bricks } from '@/bricks'
import { catalogue, NOW_MS } from '@/engine/analysis/stress/stress.fixture'
import { compile, emptyGraph, type GraphNode, newestBrick } from '@/engine/core'
import { asProposed, proposeSource, type SourceChoices } from '@/engine/workflow/source'
import { addAfter } from '../edit/add-after'
import { addSource, type ConfirmedAnswer } from './add-source'
import { answerGuide, guideAnswers, guideStep } from './guide'
import { guideHint } from './hints'

/** Returns what the dialog gives for a response if the user makes only these choices. `url` has no scheme. */
export function confirmedAnswer(url: string, body: unknown, choices: SourceChoices = {}): ConfirmedAnswer {
  const sample = typeof body === 'string' ? body : JSON.stringify(body)
  const { response, confirmed, guards, fault, questions, isFinal } = proposeSource(sample, choices, { nowMs: NOW_MS })
  if (!response || !confirmed || fault || questions[0]) throw new Error(fault?.message ?? questions[0]?.text)
  return {
    source: { request: { url: `https://${url}` }, format: response.format, confirmed, guards: asProposed(guards) },
    sample,
    isFinal,
    name: 'Gold',
  }
}

/** Follows the guide as a user does: by the titles of its answers, and by typing settings. */
export function startGuide(start = emptyGraph()) {
  let graph = start
  const skipped = new Set<string>()
  const drawn = () => ({ graph, views: compile(graph, catalogue).nodes, catalogue })
  const choices = () => {
    const step = guideStep(graph, catalogue, skipped)
    return step ? guideAnswers(step, drawn(), bricks) : []
  }
  return {
    offers: () => choices().map(({ title }) => title),
    answer(...titles: string[]) {
      for (const title of titles) {
        const choice = choices().find((one) => one.title === title)
        if (!choice) throw new Error(`The guide does not offer “${title}”.`)
        if (choice.bricks.length === 0) skipped.add(guideStep(graph, catalogue, skipped) ?? '')
        graph = answerGuide(graph, catalogue, choice).graph
      }
    },
    /** Confirms a response as the dialog proposes it. `secondPath` is that of a result’s second number. */
    confirm(url: string, response: unknown, choices: SourceChoices = {}, secondPath?: string) {
      const second = secondPath ? confirmedAnswer(url, response, { ...choices, value: secondPath }).source : undefined
      graph = addSource(graph, catalogue, { ...confirmedAnswer(url, response, choices), second }).graph
    },
    set(id: string, config: GraphNode['config']) {
      graph = { ...graph, nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, ...config } } : node)) }
    },
    addFromPalette(id: string, after: string) {
      const brick = newestBrick(catalogue, id)
      if (brick) graph = addAfter(drawn(), { node: after }, brick, { x: 600, y: 600 }).graph
    },
    config: (id: string) => graph.nodes.find((node) => node.id === id)?.config,
    graph: () => graph,
    hint: () => guideHint(guideStep(graph, catalogue, skipped), drawn(), compile(graph, catalogue).diagnostics),
    targets: () => graph.meta.targets,
    wires: () => graph.wires.map(({ from, to }) => `${from.node}.${from.port} → ${to.node}.${to.port}`).sort(),
    errors: () => compile(graph, catalogue, { deploying: true }).diagnostics.filter(({ severity }) => severity === 'error'),
  }
}
