'use client'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { PortRef } from '@/engine/core'
import { loadCode } from '../../_ui/load-code'
import { useEditor, useEditorStore } from '../state/context'
import { fetchedResponsesOf } from './fetched-responses'
import type { FieldChoice } from './field-choices'

/** Returns the fields of received responses that an input may take. The code for that includes the parsers, so it loads on demand. */
export function useFieldChoices({ node, port }: PortRef): FieldChoice[] {
  const store = useEditorStore()
  const responses = useStore(fetchedResponsesOf(store))
  const run = useEditor((state) => state.dry.run)
  const views = useEditor((state) => state.compiled.views)
  const [choices, setChoices] = useState<FieldChoice[]>([])
  useEffect(() => {
    if (!views[node] || (Object.keys(responses).length === 0 && run.state !== 'done')) return setChoices([])
    let isCurrent = true
    loadCode(() => import('./field-choices')).then(
      ({ fieldChoices }) => isCurrent && setChoices(fieldChoices(store, { node, port })),
      // The menu still offers the workflow’s values.
      () => undefined,
    )
    return () => {
      isCurrent = false
    }
  }, [store, responses, run, views, node, port])
  return choices
}
