// Benchmarks use this file too, so it must not import Vitest, as guide.fixture.ts does.
import { bricks } from '@/bricks'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { catalogueOf, compile, emptyGraph, type Graph } from '@/engine/core'
import { asProposed, proposeSource } from '@/engine/workflow/source'
import { addSource } from './add-source'
import { answerGuide, guideAnswers, guideStep } from './guide'

const catalogue = catalogueOf(bricks)

/** Serves a price with the current time, or status 503 while there is none. Each ticker has its own port, and so is its own provider. */
export const startTicker = (priceNow: () => number | undefined) =>
  startLoopback((_, response) => {
    const price = priceNow()
    if (price === undefined) response.writeHead(503).end()
    else response.setHeader('content-type', 'application/json').end(JSON.stringify({ price: price.toFixed(6), time: new Date() }))
  })

function answer(graph: Graph, id: string): Graph {
  const step = guideStep(graph, catalogue, new Set())
  const offered = step ? guideAnswers(step, { graph, catalogue, views: compile(graph, catalogue).nodes }, bricks) : []
  const choice = offered.find((each) => each.id === id)
  if (!choice) throw new Error(`The guide does not offer the answer “${id}”.`)
  return answerGuide(graph, catalogue, choice).graph
}

/** Builds a feed from running sources, as a user does who accepts everything that the guide proposes. */
export async function buildGuidedFeed(name: string, urls: readonly string[]): Promise<Graph> {
  let graph = answer(emptyGraph(), 'interval')
  for (const url of urls) {
    const sample = await (await fetch(url)).text()
    const { response, confirmed, guards, fault, questions, isFinal } = proposeSource(sample, {}, { nowMs: Date.now() })
    if (!response || !confirmed || fault || questions[0]) throw new Error(`${url}: ${fault?.message ?? questions[0]?.text}`)
    const source = { request: { url }, format: response.format, confirmed, guards: asProposed(guards) }
    graph = addSource(graph, catalogue, { source, sample, isFinal, name }).graph
  }
  return answer(answer(graph, 'moved'), 'feed')
}
