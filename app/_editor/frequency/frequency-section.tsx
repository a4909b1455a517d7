import { useMemo } from 'react'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { catalogue } from '@/engine/analysis/consequences'
import { brickLabel, expandGraph, findBrick, type Graph } from '@/engine/core'
import { answerPhrase, answersOf } from './answers'
import { frequencyTexts as texts } from './texts'
import { withUnanswered } from './unanswered'

/** The part of the deploy sheet that says how often each call and message of the signed version happens. */
export function FrequencySection({ graph }: { graph: Graph }) {
  const lines = useMemo(() => describeFrequencies(graph), [graph])
  if (lines.length === 0) return null
  return (
    <SheetSection title={texts.sheetTitle}>
      <ul aria-label={texts.sheetTitle} className="flex flex-col gap-1 text-xs">
        {lines.map(({ subject, phrase }) => (
          <li key={`${subject} ${phrase}`}>
            {subject}: <span className="font-strong">{phrase}</span>
          </li>
        ))}
      </ul>
    </SheetSection>
  )
}

/** The sheet states what the signed graph does, whether or not its author has chosen that. Equal lines, as of a table’s rows, appear once. */
function describeFrequencies(graph: Graph): { subject: string; phrase: string }[] {
  const answers = answersOf(withUnanswered(graph, []), catalogue)
  const lines = expandGraph(graph).graph.nodes.flatMap((node) => {
    const answer = answers.get(node.id)
    const brick = findBrick(catalogue, node.brick, node.version)
    if (!answer || !brick) return []
    const config = brick.config.safeParse(node.config).data
    const detail = config && brick.editor?.subtitle?.(config)
    return [{ subject: `${brickLabel(node, brick)}${detail ? ` (${detail})` : ''}`, phrase: answerPhrase(answer) }]
  })
  return [...new Map(lines.map((line) => [`${line.subject} ${line.phrase}`, line])).values()]
}
