import { useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Dialog } from '@/app/_ui/overlays/dialog'
import type { Graph } from '@/engine/core'
import { rangeTexts as texts } from './texts'

interface RangeQuestion {
  ranges: NonNullable<Deployment['overrulingRanges']>
  answer(nodes: string[] | null): void
}

/** Returns a function that loosens a workflow’s ranges, or gives null if the user cancels, and the dialog in which it asks which. */
export function useLoosenRanges() {
  const [question, setQuestion] = useState<RangeQuestion>()
  async function loosen(graph: Graph) {
    const { loosenRanges } = await import('./loosen-ranges')
    return loosenRanges(graph, (ranges) => new Promise((answer) => setQuestion({ ranges, answer }))).finally(() => setQuestion(undefined))
  }
  return { loosen, dialog: question && <RangeDialog {...question} /> }
}

function RangeDialog({ ranges, answer }: RangeQuestion) {
  const [chosen, setChosen] = useState<string[]>([])
  return (
    <Dialog
      open
      title={texts.question}
      text={texts.explanation}
      confirm={chosen.length > 0 ? texts.loosen : texts.keep}
      onConfirm={() => answer(chosen)}
      onOpenChange={() => answer(null)}
    >
      <div className="flex max-h-60 flex-col gap-2 overflow-y-auto p-1.5">
        {ranges.map(({ node, title, message }) => (
          <Checkbox
            key={node}
            className="shrink-0"
            label={`${texts.brick(title, node)} ${message}`}
            checked={chosen.includes(node)}
            onCheckedChange={(isOn) => setChosen(isOn ? [...chosen, node] : chosen.filter((one) => one !== node))}
          />
        ))}
      </div>
    </Dialog>
  )
}
