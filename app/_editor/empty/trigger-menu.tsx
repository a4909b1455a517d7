'use client'
import { ArrowLeft } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { useKeptState } from '@/app/_client/reload/use-kept-state'
import { newestBrick } from '@/engine/core'
import { addNode } from '../edit/nodes'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { guideCardTexts } from '../texts/guide-card'
import { collapsePalette } from './collapse-palette'
import { GuideAnswer } from './guide-answer'
import { moveFocusByArrowKey } from './move-focus'
import { PayListGuide } from './pay-list/lazy'
import { type GuideChoice, ON_CHAIN, templateChoices, triggerChoices } from './triggers'
import { useGuide } from './use-guide'
import { useOpenTemplate } from './use-open-template'
import { withExamples } from './with-examples'

const [payTitle, payNote] = editorTexts.empty.payList
const PAY_LIST: GuideChoice = { id: 'pay-list', title: payTitle, note: payNote, icon: 'vault', bricks: [] }

/** The menu of triggers. The guide continues once one is chosen. */
export function TriggerMenu() {
  const texts = editorTexts.empty
  const bricks = useEditor((state) => state.bricks)
  const store = useEditorStore()
  useEffect(() => collapsePalette(store), [store])
  const [onChain, setOnChain] = useState(false)
  const [title, note] = onChain ? texts.otherTriggers : texts.onChain
  const switchMenuChoice: GuideChoice = { id: title, title, note, icon: 'blocks', bricks: [] }
  const all = useMemo(() => [...triggerChoices(bricks), ...templateChoices(), PAY_LIST], [bricks])
  const choices = [...all.filter(({ id }) => ON_CHAIN.has(id) === onChain), switchMenuChoice]
  const [isPaying, setPaying] = useKeptState('chosen-pay-list', false)
  const guide = useGuide()
  const openTemplate = useOpenTemplate()
  function answer(choice: GuideChoice) {
    if (choice === PAY_LIST) return setPaying(true)
    if (choice.template) return void openTemplate(choice.template)
    guide(choice, ({ history: { present }, catalogue }) => {
      const brick = newestBrick(catalogue, choice.id)
      return {
        edit: brick ? addNode(present, brick, { x: 0, y: 0 }, withExamples(brick, {})) : { graph: present },
        announcement: editorTexts.splice.added(choice.note),
      }
    })
  }
  const first = useRef<HTMLButtonElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each list of triggers takes the keyboard to its first entry
  useEffect(() => first.current?.focus(), [onChain])
  return (
    <>
      <fieldset onKeyDown={moveFocusByArrowKey} className="min-w-0 animate-fade-in rounded-3 border border-line bg-raised p-3 shadow-1">
        <legend className="float-left mb-2 w-full font-strong text-sm">{guideCardTexts.asks.when}</legend>
        <div className="clear-both grid gap-2 sm:grid-cols-2">
          {choices.map((choice, index) => (
            <GuideAnswer
              key={choice.id}
              ref={index === 0 ? first : undefined}
              choice={choice}
              icon={choice === switchMenuChoice && onChain ? <ArrowLeft size={15} aria-hidden="true" /> : undefined}
              onChoose={() => (choice === switchMenuChoice ? setOnChain(!onChain) : answer(choice))}
            />
          ))}
        </div>
      </fieldset>
      {isPaying && <PayListGuide onClose={() => setPaying(false)} />}
    </>
  )
}
