import { toast } from '@/app/_ui/overlays/toast'
import { type Catalogue, dropTestedRanges, type Graph } from '@/engine/core'

/** Drops the proposed range of a value that an edit has put before a Condition or Switch, and tells the user. */
export function withoutTestedRanges(before: Graph, after: Graph, catalogue: Catalogue): Graph {
  const graph = dropTestedRanges(before, after, catalogue)
  if (graph !== after)
    toast.info('The proposed range was removed', {
      id: 'tested-range',
      text: 'It could have refused the value that the condition waits for. You can type a range of your own in the source.',
    })
  return graph
}
