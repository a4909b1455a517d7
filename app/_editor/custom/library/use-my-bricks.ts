'use client'
import { useMemo } from 'react'
import { type BrickDefinition, brickFile, findDefinition, type Graph } from '@/engine/core'
import { useEditor } from '../../state/context'
import { type LibraryBrick, libraryBrick } from './library-brick'
import { useLibrary } from './use-library'

/** A brick of “My bricks”. An `embedded` one is used by the open workflow, and the library lacks it or has only an older version. */
export interface MyBrick extends LibraryBrick {
  key: string
  origin: 'team' | 'shipped' | 'embedded'
}

/** Lists the library’s bricks, then those that only the open workflow has. `query` is the state of the library. */
export function useMyBricks(): { bricks: MyBrick[]; query: ReturnType<typeof useLibrary> } {
  const query = useLibrary()
  const entries = query.state === 'ready' ? query.data.bricks : undefined
  const isLoading = query.state === 'loading'
  const catalogue = useEditor((state) => state.catalogue)
  const definitions = useEditor((state) => state.history.present.meta.definitions)
  const bricks = useMemo(() => {
    const describe = (file: Graph, origin: MyBrick['origin']): MyBrick[] => {
      const custom = libraryBrick(file, catalogue)
      return custom ? [{ ...custom, origin, key: `${custom.definition.id}@${custom.definition.version}` }] : []
    }
    const stored = (entries ?? []).flatMap(({ file, isShipped }) => describe(file, isShipped ? 'shipped' : 'team'))
    // A brick that is nested in a stored one came with it, so it is not listed by itself.
    const isStored = ({ id, version }: BrickDefinition) =>
      stored.some(
        ({ definition, file }) =>
          (definition.id === id && definition.version >= version) || findDefinition(file.meta.definitions, { brick: id, version }),
      )
    const embedded = (isLoading ? [] : (definitions ?? [])).filter((definition) => !isStored(definition))
    return [...stored, ...embedded.flatMap((definition) => describe(brickFile(definition, definitions), 'embedded'))]
  }, [entries, isLoading, catalogue, definitions])
  return { bricks, query }
}
