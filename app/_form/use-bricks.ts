'use client'
import { useEffect, useMemo, useState } from 'react'
import { bricksNeeded, type Catalogue, catalogueOf, type Graph, withParameters } from '@/engine/core'
import { offline, type Problem, toProblem } from '../_client/api'
import { loadBricks } from '../_editor/catalogue/learn'

/** Loads only the bricks that a graph needs, with any values of its parameters. `catalogue` is undefined until all of them are there. */
export function useBricks(graph: Graph): { catalogue: Catalogue | undefined; problem: Problem | undefined; retry: () => void } {
  const ids = useMemo(() => {
    // A value in an input needs the Constant brick, also if its parameter has no default.
    const parameters = (graph.meta.parameters ?? []).map((parameter) => ({ default: '', ...parameter }))
    return [...new Set(bricksNeeded(withParameters(graph, parameters)).map(({ brick }) => brick))].sort().join(' ')
  }, [graph])
  const [loaded, setLoaded] = useState<{ ids: string; catalogue?: Catalogue; problem?: Problem }>()
  const current = loaded?.ids === ids ? loaded : undefined
  const isPending = current === undefined
  useEffect(() => {
    if (!isPending) return
    let isCurrent = true
    loadBricks(new Set(ids.split(' '))).then(
      (bricks) => isCurrent && setLoaded({ ids, catalogue: catalogueOf(bricks) }),
      (cause: unknown) => isCurrent && setLoaded({ ids, problem: toProblem(offline(cause)) }),
    )
    return () => {
      isCurrent = false
    }
  }, [ids, isPending])
  return { catalogue: current?.catalogue, problem: current?.problem, retry: () => setLoaded(undefined) }
}
