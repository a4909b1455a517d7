import { bricks } from '@/bricks'
import { catalogueOf, type DryRunOverrides, type Graph, type StressResult, stressTest, withPinsOf } from '@/engine/core'
import { newId } from '../../_client/new-id'
import { nameStressResult } from './name-stress-result'
import { openRequestProxy } from './request-proxy'

/** A stress test to be run. Plain JSON. */
export interface StressRequest {
  graph: Graph
  given: DryRunOverrides
}

/** Runs a stress test in this thread. Only its clean run reaches the server. @throws {ProblemError} if the server cannot be reached. */
export function stressInCurrentThread({ graph, given }: StressRequest, origin: string): Promise<StressResult> {
  return new Promise((resolve, reject) => {
    const proxy = openRequestProxy({ origin, id: newId(), graph, onFailure: reject })
    const input = { graph, catalogue: catalogueOf(bricks), http: proxy.httpOf('stress-test'), given: withPinsOf(graph, given) }
    proxy
      .nowMs()
      .then((nowMs) => stressTest({ ...input, nowMs }))
      .then((result) => nameStressResult(result, graph, input.catalogue))
      .then(resolve, reject)
  })
}
