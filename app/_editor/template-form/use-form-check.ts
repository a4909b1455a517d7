'use client'
import { useEffect, useMemo, useState } from 'react'
import { type Problem, toProblem } from '@/app/_client/api'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { onFirstInteraction } from '@/app/_ui/first-interaction'
import type { Graph } from '@/engine/core'
import { same } from '../versions/same'
import type { FormCheck } from './check-form'

/** The server’s check of a template with its defaults. */
export interface InitialCheck {
  template: Graph
  check: FormCheck
}

interface FormCheckOptions {
  template: Graph
  isPublished: boolean
  /** The filled-in template; undefined while a value has the wrong type. */
  graph: Graph | undefined
  initial: InitialCheck | undefined
}

/**
 * Checks a form’s values. The server has checked the defaults, so the compiler and the bricks load only at the first interaction or for
 * other values. `check` is undefined until `graph` has been checked, while `fields` and `description` are available as early as possible.
 */
export function useFormCheck({ template, isPublished, graph, initial }: FormCheckOptions) {
  // A published template may have been replaced since the server checked it.
  const defaultsCheck = useMemo(() => (same(initial?.template, template) ? initial?.check : undefined), [initial, template])
  const precomputed = useMemo(() => (same(graph, template) ? defaultsCheck : undefined), [graph, template, defaultsCheck])
  const [isTouched, setTouched] = useState(false)
  const [loaded, setLoaded] = useState<{ template: Graph; run?: (filled: Graph) => FormCheck; problem?: Problem }>()
  const current = loaded?.template === template ? loaded : undefined
  const shouldLoad = current === undefined && (isTouched || precomputed === undefined)

  useEffect(() => {
    const controller = new AbortController()
    onFirstInteraction(() => setTouched(true), controller.signal)
    return () => controller.abort()
  }, [])
  useEffect(() => {
    if (!shouldLoad) return
    let isCurrent = true
    importOnDemand(async () => {
      const { checkForm, loadCatalogue } = await import('./load-checker')
      const catalogue = await loadCatalogue(template)
      return (filled: Graph) => checkForm(filled, template, catalogue, isPublished)
    }).then(
      (run) => isCurrent && setLoaded({ template, run }),
      (error: unknown) => isCurrent && setLoaded({ template, problem: toProblem(error) }),
    )
    return () => {
      isCurrent = false
    }
  }, [shouldLoad, template, isPublished])

  const run = current?.run
  const own = useMemo(() => precomputed ?? run?.(graph ?? template), [precomputed, run, graph, template])
  const { fields, description } = own ?? defaultsCheck ?? {}
  return { check: graph && own, fields, description, problem: current?.problem, retry: () => setLoaded(undefined) }
}
