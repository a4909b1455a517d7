'use client'
import { toast } from '@/app/_ui/overlays/toast'
import { type Graph, parseGraph } from '@/engine/core'
import { callApi, routes, toProblem } from '../../_client/api'
import { useEditorStore } from '../state/context'

/** Returns a function that puts a whole workflow on the empty canvas. */
export function useOpenGraph(): (graph: Graph) => void {
  const store = useEditorStore()
  return (graph) => {
    store.getState().commit({ graph, selection: [] })
    requestAnimationFrame(() => store.getState().canvas?.open())
  }
}

/** Returns a function that puts a template on the canvas, or shows why it could not be loaded. */
export function useOpenTemplate(): (slug: string) => Promise<void> {
  const open = useOpenGraph()
  return async (slug) => {
    try {
      const { graph, packedGraph } = await callApi(routes.getTemplate, { params: { slug } })
      const parsed = parseGraph(packedGraph ?? graph)
      if (!parsed.ok) return void toast.bad(parsed.diagnostics[0]?.message ?? slug)
      open(parsed.graph)
    } catch (error) {
      const { detail, remedy } = toProblem(error)
      toast.bad(detail, { text: remedy })
    }
  }
}
