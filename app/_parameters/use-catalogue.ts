'use client'
import { useEffect, useState } from 'react'
import { bricksNeeded, type Catalogue, catalogueOf, type Graph } from '@/engine/core'
import { loadBricks } from '../_editor/catalogue/learn'

/** Loads a graph’s built-in bricks. Returns undefined until the first load ends, and an empty catalogue if it fails. */
export function useCatalogue(graph: Graph): Catalogue | undefined {
  const [catalogue, setCatalogue] = useState<Catalogue>()
  const ids = [...new Set(bricksNeeded(graph).map(({ brick }) => brick))].sort().join()
  useEffect(() => {
    let isStale = false
    loadBricks(new Set(ids.split(','))).then(
      (bricks) => isStale || setCatalogue(catalogueOf(bricks)),
      // Without the bricks, every parameter still has a plain field.
      () => isStale || setCatalogue((loaded) => loaded ?? catalogueOf([])),
    )
    return () => {
      isStale = true
    }
  }, [ids])
  return catalogue
}
