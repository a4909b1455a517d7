import type { Brick } from '@/bricks/kit'
import { brickLoaders } from '@/bricks/on-demand'
import { bricksNeeded, findBrick, type Graph, newestBrick } from '@/engine/core'
import { atFirstTouch } from '../../_ui/first-touch'
import { loadCode, tellMissingCode } from '../../_ui/load-code'
import { EMPTY_COMPILED, loadCompiler } from '../state/lazy-compiler'
import type { EditorState, EditorStore } from '../state/store'
import { type BrickSketch, isSketched, standIn } from './sketch'

/** Loads the bricks that a graph uses, and returns placeholders for the rest. Unless the graph is empty, this also loads the compiler. */
export async function bricksAround(graph: Graph, sketches: readonly BrickSketch[]): Promise<Brick[]> {
  const isEmpty = graph.nodes.length + graph.wires.length === 0
  const known = isEmpty ? [] : await withCompiler(loadBricks(new Set(bricksNeeded(graph).map(({ brick }) => brick))))
  return sketches.map((sketch) => known.find(({ id, version }) => id === sketch.id && version === sketch.version) ?? standIn(sketch))
}

/** Loads the definitions of some bricks, by name. */
export const loadBricks = (ids: ReadonlySet<string>): Promise<Brick[]> =>
  Promise.all(
    [...ids]
      .flatMap((id) => (Object.hasOwn(brickLoaders, id) ? (brickLoaders[id] ?? []) : []))
      .map(async (load) => (await loadCode(load)).default),
  )

/** Resolves once the compiler has loaded too, so that a store which learns definitions can compile them. */
const withCompiler = async <T>(loading: Promise<T>): Promise<T> => (await Promise.all([loading, loadCompiler()]))[0]

/** The bricks of the graph shown, and of `more`, whose definitions are still to come. */
const lackingIn = ({ history, catalogue, bricks }: EditorState, more: readonly string[] = []): Set<string> =>
  new Set([
    ...bricksNeeded(history.present).flatMap(({ brick, version }) => {
      // An earlier version comes with the definition of the newest.
      const found = findBrick(catalogue, brick, version) ?? newestBrick(catalogue, brick)
      return found && isSketched(found) ? [brick] : []
    }),
    ...bricks.flatMap((brick) => (more.includes(brick.id) && isSketched(brick) ? [brick.id] : [])),
  ])

/** Loads what the graph shown lacks; undefined when it lacks nothing, which is so but for bricks added in the first moment. */
export function learnGraph(store: EditorStore): Promise<void> | undefined {
  const { compiled, history } = store.getState()
  const lacking = lackingIn(store.getState())
  // A graph of unknown bricks lacks no definition, but still needs the compiler.
  const needsCompiler = compiled === EMPTY_COMPILED && history.present.nodes.length > 0
  return lacking.size > 0 || needsCompiler ? withCompiler(loadBricks(lacking)).then((found) => store.getState().learn(found)) : undefined
}

/** Does something that asks the definitions of some bricks for their ports: at once, or as soon as they are here. */
export function withBricks(store: EditorStore, ids: readonly string[], work: () => void): void {
  const lacking = lackingIn(store.getState(), ids)
  if (lacking.size === 0) work()
  else
    withCompiler(loadBricks(lacking)).then(
      (found) => {
        store.getState().learn(found)
        // Ports are known once the whole graph is, and it may have grown meanwhile.
        if ([...lackingIn(store.getState(), ids)].some((id) => !lacking.has(id))) withBricks(store, ids, work)
        else work()
      },
      () => tellMissingCode(() => withBricks(store, ids, work)),
    )
}

/**
 * Loads definitions as they are needed: of bricks that come into the graph, and all others once someone touches the page, so that every act
 * finds them.
 */
export function keepLearning(store: EditorStore, until: AbortSignal): void {
  const learnt = (work: () => Promise<void> | undefined) => void work()?.catch(() => until.aborted || tellMissingCode(() => learnt(work)))
  const stop = store.subscribe((state, before) => {
    const [now, last] = [state.history.present, before.history.present]
    if (now.nodes !== last.nodes || now.meta.definitions !== last.meta.definitions) learnt(() => learnGraph(store))
  })
  until.addEventListener('abort', stop)
  atFirstTouch(() => learnt(async () => store.getState().learn((await withCompiler(loadCode(() => import('@/bricks')))).bricks)), until)
}
