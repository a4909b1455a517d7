import { onFirstInteraction } from '@/app/_ui/first-interaction'
import type { Brick } from '@/bricks/kit'
import { brickLoaders } from '@/bricks/on-demand'
import { bricksNeeded, findBrick, type Graph, type GraphNode, newestBrick } from '@/engine/core'
import { loadCode, showLoadError } from '../../_ui/load-code'
import { EMPTY_COMPILED, loadCompiler, loadedPresets } from '../state/lazy-compiler'
import type { EditorState, EditorStore } from '../state/store'
import { type BrickMetadata, isPlaceholderBrick, placeholderBrick } from './brick-metadata'

/** Loads the bricks that a graph uses, and returns placeholders for the rest. Unless the graph is empty, this also loads the compiler. */
export async function loadBricksForGraph(graph: Graph, brickMetadata: readonly BrickMetadata[]): Promise<Brick[]> {
  const isEmpty = graph.nodes.length + graph.wires.length === 0
  const loadedBricks = isEmpty ? [] : await withCompiler(loadBricks(new Set(bricksNeeded(graph).map(({ brick }) => brick))))
  return brickMetadata.map(
    (metadata) => loadedBricks.find(({ id, version }) => id === metadata.id && version === metadata.version) ?? placeholderBrick(metadata),
  )
}

/** Loads the definitions of some bricks, by name. */
export const loadBricks = (ids: ReadonlySet<string>): Promise<Brick[]> =>
  Promise.all(
    [...ids]
      .flatMap((id) => (Object.hasOwn(brickLoaders, id) ? (brickLoaders[id] ?? []) : []))
      .map(async (load) => (await loadCode(load)).default),
  )

/** Also waits for the compiler, so that the store can compile as soon as it receives the definitions. */
const withCompiler = async <T>(loading: Promise<T>): Promise<T> => (await Promise.all([loading, loadCompiler()]))[0]

/** Returns the ids of the bricks, in the current graph or in `extraIds`, whose definitions have not loaded yet. */
const unloadedBrickIds = ({ history, catalogue, bricks }: EditorState, extraIds: readonly string[] = []): Set<string> =>
  new Set([
    ...bricksNeeded(history.present).flatMap(({ brick }) => {
      const found = newestBrick(catalogue, brick)
      return found && isPlaceholderBrick(found) ? [brick] : []
    }),
    ...bricks.flatMap((brick) => (extraIds.includes(brick.id) && isPlaceholderBrick(brick) ? [brick.id] : [])),
  ])

/**
 * Loads the definitions that the current graph lacks. Returns undefined if it lacks none, which is usual unless a brick was added right
 * after the editor opened.
 */
export function loadMissingBricks(store: EditorStore): Promise<void> | undefined {
  const { compiled, history } = store.getState()
  const missingIds = unloadedBrickIds(store.getState())
  // A graph of unknown bricks lacks no definition, but still needs the compiler.
  const needsCompiler = compiled === EMPTY_COMPILED && history.present.nodes.length > 0
  return missingIds.size > 0 || needsCompiler
    ? withCompiler(loadBricks(missingIds)).then((found) => store.getState().registerBricks(found))
    : undefined
}

/**
 * Runs `work`, which needs the ports of some bricks, as soon as their definitions have loaded. It runs synchronously if they already have.
 */
export function withBricks(store: EditorStore, ids: readonly string[], work: () => void): void {
  const missingIds = unloadedBrickIds(store.getState(), ids)
  if (missingIds.size === 0) work()
  else
    withCompiler(loadBricks(missingIds)).then(
      (found) => {
        store.getState().registerBricks(found)
        // Port types need every definition in the graph, and bricks may have been added during the download.
        if ([...unloadedBrickIds(store.getState(), ids)].some((id) => !missingIds.has(id))) withBricks(store, ids, work)
        else work()
      },
      () => showLoadError(() => withBricks(store, ids, work)),
    )
}

/** Runs `add` with the settings that a search names for a brick. It first waits for the definition, unless nothing was searched for. */
export function withPreset(
  store: EditorStore,
  brick: Brick,
  search: string,
  add: (brick: Brick, settings: GraphNode['config']) => void,
): void {
  if (search.trim() === '') add(brick, {})
  else
    withBricks(store, [brick.id], () => {
      const loaded = findBrick(store.getState().catalogue, brick.id, brick.version) ?? brick
      add(loaded, loadedPresets()?.presetSettings(loaded, search) ?? {})
    })
}

/**
 * Loads the definition of each brick that is added to the graph. At the user’s first interaction it loads all the others, so that commands
 * can use them.
 */
export function loadBricksOnDemand(store: EditorStore, signal: AbortSignal): void {
  const loadOrReport = (work: () => Promise<void> | undefined) =>
    void work()?.catch(() => signal.aborted || showLoadError(() => loadOrReport(work)))
  const unsubscribe = store.subscribe((state, before) => {
    const [now, last] = [state.history.present, before.history.present]
    if (now.nodes !== last.nodes || now.meta.definitions !== last.meta.definitions) loadOrReport(() => loadMissingBricks(store))
  })
  signal.addEventListener('abort', unsubscribe)
  onFirstInteraction(
    () => loadOrReport(async () => store.getState().registerBricks((await withCompiler(loadCode(() => import('@/bricks')))).bricks)),
    signal,
  )
}
