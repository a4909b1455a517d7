'use client'
import { useLayoutEffect } from 'react'
import { learnAllowedHosts, withoutAllowedHosts } from '../../_client/allowed-hosts'
import { withProblems } from '../state/compiled'
import { useEditor, useEditorStore } from '../state/context'
import type { EditorStore } from '../state/store'

/** Typing a URL sends one request, not one per key. */
const DEBOUNCE_MS = 300

/** Removes the `inner_host` warnings of hosts that the installation allows. It draws nothing, and is mounted only while there is such a warning. */
export function AllowedHostsFilter() {
  const store = useEditorStore()
  const diagnostics = useEditor((state) => state.compiled.result.diagnostics)
  const graph = useEditor((state) => state.history.present)
  // A layout effect, so that the warning of a known host is gone before the browser paints it.
  useLayoutEffect(() => {
    dropAllowed(store)
    const controller = new AbortController()
    const timer = setTimeout(() => {
      learnAllowedHosts(graph, diagnostics, controller.signal).then(
        () => dropAllowed(store),
        // Without the server’s answer, the warning stays.
        () => {},
      )
    }, DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [store, graph, diagnostics])
  return null
}

function dropAllowed(store: EditorStore): void {
  const { compiled } = store.getState()
  const diagnostics = withoutAllowedHosts(compiled.result.diagnostics)
  if (diagnostics.length === compiled.result.diagnostics.length) return
  const result = { ...compiled.result, diagnostics }
  store.setState({ compiled: withProblems({ ...compiled, result }, withoutAllowedHosts(compiled.problems)) })
}
