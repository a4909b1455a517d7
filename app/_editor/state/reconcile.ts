import { toast } from '@/app/_ui/overlays/toast'
import { Fault } from '@/bricks/kit'
import { type Graph, graphSchema, pruneDefinitions, syncParameters } from '@/engine/core'
import { pruneSamples } from '../source/samples'

/** Brings a graph’s parameters and definitions up to date after an edit. Returns undefined, and tells the user, if the edit is refused. */
export function reconcile(before: Graph, after: Graph): Graph | undefined {
  if (after === before) return after
  try {
    const synced = pruneSamples(pruneDefinitions(syncParameters(before, after)))
    checkLimits(before, synced)
    reportDetached(after, synced)
    return synced
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    toast.warn('The change was not made', { id: 'refused-edit', text: `${error.message} ${error.remedy}` })
    return undefined
  }
}

/** A graph with longer lists than the format allows could not be saved. @throws {Fault} `expansion_too_large`. */
function checkLimits(before: Graph, after: Graph): void {
  for (const [list, noun] of [
    ['parameters', 'parameters, or a parameter too many settings'],
    ['definitions', 'custom bricks'],
  ] as const) {
    if (after.meta[list] === before.meta[list] || !after.meta[list]) continue
    const issues = graphSchema.shape.meta.shape[list].safeParse(after.meta[list]).error?.issues
    if (issues?.some(({ code, path }) => code === 'too_big' && (path.length === 0 || path.at(-1) === 'settings')))
      throw new Fault('expansion_too_large', `The workflow would have too many ${noun}.`, { remedy: 'Remove some first.' })
  }
}

/** Tells the user when an automatic change removed a parameter, or took a setting from one although its brick is still there. */
export function reportDetached(before: Graph, after: Graph): void {
  if (before.meta.parameters === after.meta.parameters) return
  const ids = new Set(after.nodes.map(({ id }) => id))
  const messages = (before.meta.parameters ?? []).flatMap(({ name, label, settings }) => {
    const remaining = after.meta.parameters?.find((parameter) => parameter.name === name)
    if (!remaining) return [`“${label}” was removed, because no setting uses it.`]
    return remaining.settings.length < settings.filter(({ node }) => ids.has(node)).length
      ? [`“${label}” no longer fills this setting.`]
      : []
  })
  if (messages.length > 0)
    toast.info('Parameters changed', { id: 'detached-parameter', text: `${messages.slice(0, 3).join(' ')} Undo restores it.` })
}
