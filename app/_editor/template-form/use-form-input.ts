'use client'
import { useSearchParams } from 'next/navigation'
import { useMemo, useRef, useState } from 'react'
import { restoreKept, useKeep } from '@/app/_client/reload/use-kept-state'
import type { Json, Parameter } from '@/engine/core'
import { changedValues, MAX_QUERY_CHARS, readQuery, writeQuery } from './form-link'

/** The key under which a reload keeps the values that are too long for the address bar. */
const LONG_QUERY_KEY = 'template-form'

interface Edits {
  /** An undefined value overrides the link’s value with the default. */
  values: Readonly<Record<string, Json | undefined>>
  name?: string | undefined
}

/** The form’s values: those of the link that opened it, with the user’s edits on top. Each edit updates the address bar. */
export function useFormInput(parameters: readonly Parameter[]) {
  const searchParams = useSearchParams()
  const [search] = useState(() => restoreKept<string>(LONG_QUERY_KEY) ?? searchParams.toString())
  const link = useMemo(() => readQuery(parameters, search), [parameters, search])
  const [edits, setEdits] = useState<Edits>({ values: {} })
  // A field may report several changes before the next render.
  const latest = useRef(edits)
  const values = useMemo(() => changedValues(parameters, { ...link.values, ...edits.values }), [parameters, link, edits.values])
  const name = edits.name ?? link.name
  const query = writeQuery(parameters, { values, name })
  useKeep(LONG_QUERY_KEY, query.length > MAX_QUERY_CHARS ? query : undefined)

  function edit(next: Edits) {
    latest.current = next
    setEdits(next)
    const merged = changedValues(parameters, { ...link.values, ...next.values })
    showQuery(writeQuery(parameters, { values: merged, name: next.name ?? link.name }))
  }
  const setValues = (changes: Edits['values']) => edit({ ...latest.current, values: { ...latest.current.values, ...changes } })

  return {
    values,
    name,
    query,
    link,
    setName: (next: string) => edit({ ...latest.current, name: next }),
    setValue: (key: string, value: Json | undefined) => setValues({ [key]: value }),
    resetLinkValues: () => setValues(Object.fromEntries(Object.keys(link.values).map((key) => [key, undefined]))),
  }
}

/** Not debounced: a late `replaceState` would cancel a navigation that has started in the meantime. */
function showQuery(query: string): void {
  try {
    history.replaceState(null, '', query === '' || query.length > MAX_QUERY_CHARS ? location.pathname : `${location.pathname}?${query}`)
  } catch (error) {
    // Safari limits how often a page may call it. The next edit catches up, and “Copy link” does not read the address bar.
    if (!(error instanceof DOMException)) throw error
  }
}
