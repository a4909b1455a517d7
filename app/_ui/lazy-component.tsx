'use client'
import { type ComponentType, type ReactNode, useEffect, useState } from 'react'
import { atFirstTouch } from './first-touch'
import { holdKeys } from './hold-keys'
import { loadCode, tellMissingCode } from './load-code'

/** What stands in for a late part until its code is here. */
interface Until {
  /** Holds its place. */
  meanwhile?: ReactNode
  /** It opens with a field: what is typed meanwhile is typed there. */
  typed?: boolean
  /** Few ever open it: it comes only then. */
  rare?: boolean
}

/** A part that comes late. Who knows that it will be shown `bring`s it beforehand. */
type Late<Props extends object> = ComponentType<Props> & { bring: () => Promise<void> }

/**
 * A part whose code comes once someone touches the page, or when it is first shown, and never with the page itself. From then on it is there at
 * once.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  { meanwhile = null, typed = false, rare = false }: Until = {},
): Late<Props> {
  let here: ComponentType<Props> | undefined
  let coming: Promise<void> | undefined
  const fetch = () => {
    coming ??= loadCode(load).then(
      (found) => {
        here = found
      },
      (error: unknown) => {
        coming = undefined
        throw error
      },
    )
    return coming
  }
  // When it does not come now, it is asked for again as it is shown.
  if (!rare && typeof window !== 'undefined') atFirstTouch(() => void fetch().catch(() => {}))
  function Late(props: Props) {
    const [, setHere] = useState(here !== undefined)
    useEffect(() => {
      if (here) return setHere(true)
      let gone = false
      const release = typed ? holdKeys() : undefined
      const ask = () =>
        void fetch()
          .then(
            () => gone || setHere(true),
            () => {
              if (gone) return
              tellMissingCode(ask)
              // What tells of it may itself be missing.
              atFirstTouch(() => gone || ask())
            },
          )
          .finally(release)
      ask()
      return () => {
        gone = true
      }
    }, [])
    return here ? <Here part={here} props={props} /> : meanwhile
  }
  return Object.assign(Late, { bring: fetch })
}

function Here<Props extends object>({ part: Part, props }: { part: ComponentType<Props>; props: Props }) {
  return <Part {...props} />
}
