'use client'
import { useEffect, useState } from 'react'
import { type Problem, toProblem } from '@/app/_client/api'
import type { DryRunOverrides, Graph, StressResult } from '@/engine/core'
import { stressInThread } from '../dry-run/run-in-thread'

/** A stress test in the browser. */
export type StressState = { state: 'running' } | { state: 'done'; result: StressResult } | { state: 'failed'; problem: Problem }

const NO_OVERRIDES: DryRunOverrides = {}

/** The last result, so that the editor and the deploy sheet show the same outcome for a graph without requesting its sources twice. */
let lastResult: { graph: Graph; result: StressResult } | undefined

/** Runs the stress test of a graph, again whenever the graph changes, and stops it on unmount. `given` must keep its identity. The test waits until `isEnabled`. */
export function useStressTest(graph: Graph, given = NO_OVERRIDES, isEnabled = true): { test: StressState; runAgain: () => void } {
  const [finished, setFinished] = useState<{ graph: Graph; test: StressState }>()
  const cached: StressState | undefined = lastResult?.graph === graph ? { state: 'done', result: lastResult.result } : undefined
  const test = finished?.graph === graph ? finished.test : cached
  const isPending = isEnabled && test === undefined

  useEffect(() => {
    if (!isPending) return
    const controller = new AbortController()
    stressInThread({ graph, given }, controller.signal).then(
      (result) => {
        // An inconclusive result often comes from a source that is down for a moment, so it is not kept.
        lastResult = result.verdict === 'inconclusive' ? undefined : { graph, result }
        setFinished({ graph, test: { state: 'done', result } })
      },
      (error: unknown) => controller.signal.aborted || setFinished({ graph, test: { state: 'failed', problem: toProblem(error) } }),
    )
    return () => controller.abort()
  }, [graph, given, isPending])

  const [, rerender] = useState(0)
  const runAgain = () => {
    lastResult = undefined
    setFinished(undefined)
    rerender((count) => count + 1)
  }
  return { test: test ?? { state: 'running' }, runAgain }
}
