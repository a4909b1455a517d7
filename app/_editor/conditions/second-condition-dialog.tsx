'use client'
import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { Button } from '@/app/_ui/controls/button'
import { Window } from '@/app/_ui/overlays/window'
import { useEditorStore } from '../state/context'
import { conditionTexts } from '../texts/conditions'
import { type Answer, answerQuestion, type SecondConditionOverlay } from './answer-question'
import { describeBrick, describeSignal } from './describe-conditions'

const texts = conditionTexts.question

/** Asks what a second control wire means, where simply adding its condition would be a guess. */
export function SecondConditionDialog({ overlay }: { overlay: SecondConditionOverlay }) {
  const store = useEditorStore()
  const { graph } = overlay.edit
  const { target, wire, old, both, isExclusive } = overlay.question
  const catalogue = withCustomBricks(store.getState().catalogue, graph)
  const nameOf = (id: string) => describeBrick(graph, catalogue, id)
  const existing = describeSignal(graph, catalogue, old)
  const close = () => store.getState().set({ overlay: undefined })
  const choices: { answer: Answer; label: string; note: string }[] = [
    { answer: 'either', label: texts.either, note: texts.eitherNote },
    { answer: 'replace', label: texts.replace, note: texts.replaceNote(existing) },
  ]
  if (both) choices.unshift({ answer: 'both', label: texts.both, note: texts.alsoAffects(both.affected.map(nameOf)) })
  const whyNotBoth = isExclusive ? texts.exclusive : texts.unchainable
  const situation = texts.text(existing, describeSignal(graph, catalogue, wire.from))
  return (
    <Window title={texts.title(nameOf(target))} text={both ? situation : `${situation} ${whyNotBoth}`} onClose={close}>
      <div className="flex flex-col gap-2">
        {choices.map(({ answer, label, note }) => (
          <button
            key={answer}
            type="button"
            className="rounded-3 border border-line px-3 py-2.5 text-left hover:bg-hover"
            onClick={() => answerQuestion(store, overlay, answer)}
          >
            <span className="block font-strong text-sm">{label}</span>
            <span className="block text-ink-2 text-sm">{note}</span>
          </button>
        ))}
      </div>
      <Button className="self-end" onClick={close}>
        {texts.cancel}
      </Button>
    </Window>
  )
}
