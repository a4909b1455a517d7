'use client'
import { useMemo, useState } from 'react'
import * as z from 'zod'
import type { Value } from '@/bricks/kit'
import { exactCalls } from '@/engine/core'
import { describeSource } from '../exact-call/describe-source'
import { ExactCallList } from '../exact-call/exact-call-list'
import { exactCallTexts as texts } from '../exact-call/texts'
import { useEditor } from '../state/context'
import { useFormEnvironment } from './form-environment'

/** The calls of the selected settle brick, with the values that are typed, those of the last dry run, or examples. */
export function BrickCalls({ node }: { node: string }) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const views = useEditor((state) => state.compiled.result.nodes)
  const { inputs } = useFormEnvironment().seen
  const [nowMs] = useState(Date.now)
  const calls = useMemo(() => {
    const seen = z.record(z.string(), z.custom<Value>()).parse(inputs)
    return exactCalls(graph, node, { catalogue, views, nowMs, seen })
  }, [graph, node, catalogue, views, nowMs, inputs])
  if (calls.length === 0) return null
  return (
    <section aria-label={texts.title} className="mt-2">
      <h3 className="mb-1.5 font-strong text-sm">{texts.title}</h3>
      <ExactCallList calls={calls} sourceOf={(output) => describeSource(output, graph, catalogue)} />
    </section>
  )
}
