'use client'
import { type RefCallback, useCallback } from 'react'
import { useEditorStore } from '../state/context'

/** Returns the ref for an element with `data-covers-canvas`. Whenever the element grows, the bricks move out from under it. */
export function useCanvasCover(): RefCallback<HTMLElement> {
  const store = useEditorStore()
  return useCallback(
    (element) => {
      if (!element) return
      const uncover = () => store.getState().canvas?.uncover()
      const observer = new ResizeObserver(uncover)
      observer.observe(element)
      return () => {
        observer.disconnect()
        requestAnimationFrame(uncover)
      }
    },
    [store],
  )
}
