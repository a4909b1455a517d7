import { Fault } from '@/bricks/kit'
import { type Graph, pruneDefinitions, syncParameters } from '@/engine/core'
import { toast } from '../../_ui/toast'

/** Brings a graph’s parameters and definitions up to date after an edit. Returns undefined, and tells the user, if the edit is refused. */
export function reconcile(before: Graph, after: Graph): Graph | undefined {
  if (after === before) return after
  try {
    return pruneDefinitions(syncParameters(before, after))
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    toast.warn('The change was not made', { id: 'refused-edit', text: `${error.message} ${error.remedy}` })
    return undefined
  }
}
