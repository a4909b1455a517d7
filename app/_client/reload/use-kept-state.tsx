'use client'
import { createContext, type Dispatch, type ReactNode, type SetStateAction, useContext, useEffect, useRef, useState } from 'react'
import { KeptValues } from './kept-values'
import { mayHoldKey } from './may-hold-key'
import { useAskBeforeUnload } from './use-ask-before-unload'

function openKeptValues(): KeptValues | undefined {
  if (typeof document === 'undefined') return undefined
  const [entry] = performance.getEntriesByType('navigation')
  const isReload = entry !== undefined && 'type' in entry && entry.type === 'reload'
  let values: KeptValues
  try {
    values = new KeptValues(sessionStorage, { path: location.pathname, isReload })
  } catch {
    // The browser refuses storage, so nothing can be kept.
    return undefined
  }
  function store(event: Event) {
    try {
      values.store(location.pathname)
    } catch {
      // The storage is full, so the browser asks before it leaves.
      event.preventDefault()
    }
  }
  addEventListener('beforeunload', store)
  addEventListener('pagehide', store)
  return values
}

const keptValues = openKeptValues()

/** Returns the value that `key` had before the page was reloaded. */
export const restoreKept = <Value,>(key: string | undefined): Value | undefined =>
  key === undefined ? undefined : keptValues?.restore<Value>(key)

/** Keeps a JSON value for `restoreKept`, if the page is reloaded while the component is on it. Without a key or a value, nothing is kept. */
export function useKeep(key: string | undefined, value: unknown): void {
  const latest = useRef(value)
  useEffect(() => {
    latest.current = value
  })
  useEffect(() => (key === undefined ? undefined : keptValues?.keep(key, () => latest.current)), [key])
}

/** Like `useState`, but a reload keeps the value. It must be JSON, and its component must not be rendered on the server. */
export function useKeptState<Value>(key: string | undefined, initial: Value | (() => Value)): [Value, Dispatch<SetStateAction<Value>>] {
  const [untouched] = useState(initial)
  const [value, setValue] = useState<Value>(() => restoreKept<Value>(key) ?? untouched)
  useKeep(key, value === untouched ? undefined : value)
  return [value, setValue]
}

const ScopeContext = createContext<string | undefined>(undefined)

/** Keeps the answers inside it across a reload. `name` identifies what they are about, so that they never apply to anything else. */
export function AnswerScope({ name, children }: { name: string; children: ReactNode }) {
  const outer = useContext(ScopeContext)
  return <ScopeContext value={`${outer ?? ''}/${name}`}>{children}</ScopeContext>
}

/** Narrows the surrounding `AnswerScope`, such as to one URL. Outside a scope, it keeps nothing. */
export function InnerAnswerScope({ name, children }: { name: string; children: ReactNode }) {
  return <ScopeContext value={useAnswerKey(name)}>{children}</ScopeContext>
}

/** Returns the key of an answer in the surrounding `AnswerScope`, or undefined outside one. */
export function useAnswerKey(name: string): string | undefined {
  const scope = useContext(ScopeContext)
  return scope === undefined ? undefined : `${scope}/${name}`
}

/** The state of a form that several dialogs share. A reload keeps it only inside an `AnswerScope`. */
export const useAnswer = <Value,>(name: string, initial: Value | (() => Value)) => useKeptState(useAnswerKey(name), initial)

/** Like `useAnswer`, for a text that may contain URLs. While one of them has a key, it is not kept, and the browser asks. */
export function useAnswerWithUrls(name: string, initial: string): [string, (text: string) => void] {
  const key = useAnswerKey(name)
  const [text, setText] = useState(() => restoreKept<string>(key) ?? initial)
  const isPrivate = text !== initial && mayHoldKey(text)
  useKeep(key, text === initial || isPrivate ? undefined : text)
  useAskBeforeUnload(isPrivate)
  return [text, setText]
}
