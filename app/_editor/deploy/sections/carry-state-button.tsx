import { Button } from '@/app/_ui/controls/button'
import { toast } from '@/app/_ui/overlays/toast'
import { Fault } from '@/bricks/kit'
import { allNodeIds, type BrickRename, carryState, type Graph } from '@/engine/core'
import { deployTexts } from '../texts'

/** Gives a renamed brick its former id in the workflow, so that it keeps its state. */
export function CarryStateButton({ graph, rename, onEdit }: { graph: Graph; rename: BrickRename; onEdit: (graph: Graph) => void }) {
  // The warning stays until the quote of the edited workflow arrives.
  if (!allNodeIds(graph).has(rename.id)) return null
  function carry() {
    try {
      onEdit(carryState(graph, rename))
    } catch (error) {
      const { message, remedy } = Fault.from(error)
      toast.bad(message, { text: remedy })
    }
  }
  return (
    <div className="my-2 flex flex-wrap items-center gap-2 text-ink-2">
      <Button size="sm" onClick={carry}>
        {deployTexts.carryState}
      </Button>
      {!graph.nodes.some(({ id }) => id === rename.id) && deployTexts.carryUnpacks}
    </div>
  )
}
