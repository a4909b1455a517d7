'use client'
import { Check, Play, X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { AnswerScope, useKeptState } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Kbd } from '@/app/_ui/controls/kbd'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { cx } from '../../_ui/cx'
import { dryRun } from '../commands/dry-run'
import { useRun } from '../commands/use-run'
import { nextProblem } from '../commands/view'
import { useEditor, useEditorStore } from '../state/context'
import { guideCardTexts as texts } from '../texts/guide-card'
import { collapsePalette, showsGuideCard } from './collapse-palette'
import { findSources } from './find-sources'
import { answerGuide, GUIDE_STEPS, guideAnswers, guideStep, type WriteDetails } from './guide'
import { GuideAnswer } from './guide-answer'
import { guideHint } from './hints'
import { moveFocusByArrowKey } from './move-focus'
import type { GuideChoice } from './triggers'
import { useGuide } from './use-guide'
import { useWriteDetails } from './use-write-details'

// Both need the parsers of CSV and XML, which the other answers do not.
const SourceStep = lazyComponent(() => import('./source-step').then(({ SourceStep }) => SourceStep))
const SourceList = lazyComponent(() => import('./source-list').then(({ SourceList }) => SourceList))

/** The guide above the canvas: its five steps, and the answers to the next question. Renders nothing while the guide is closed. */
export function GuideCard() {
  const skipped = useEditor((state) => state.guide)
  const isShown = useEditor(showsGuideCard)
  return skipped && isShown ? <Card skipped={skipped} /> : null
}

function Card({ skipped }: { skipped: ReadonlySet<string> }) {
  const store = useEditorStore()
  useEffect(() => collapsePalette(store), [store])
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const bricks = useEditor((state) => state.bricks)
  const { ok, diagnostics } = useEditor((state) => state.compiled.result)
  const step = guideStep(graph, catalogue, skipped)
  const views = useEditor((state) => state.compiled.views)
  const guide = useGuide()
  const answer = (choice: GuideChoice, details: WriteDetails) =>
    guide(choice, (state) => {
      const edit = answerGuide(state.history.present, state.catalogue, choice, details)
      const next = guideStep(edit.graph, state.catalogue, skipped)
      return { edit, announcement: texts.added(choice.title, next === undefined ? texts.ready : texts.asks[next]) }
    })
  const [asked, ask] = useKeptState<GuideChoice['source']>('guide-source', undefined)
  function choose(choice: GuideChoice) {
    const details = writeDetails.read(choice)
    if (!details) return
    if (choice.source) ask(choice.source)
    else if (choice.bricks.length > 0) answer(choice, details)
    else if (step) store.getState().set({ guide: new Set([...skipped, step]) })
  }
  const run = useRun()
  const first = useRef<HTMLButtonElement>(null)
  const close = () => {
    store.getState().set({ guide: undefined })
    store.getState().canvas?.focusCanvas()
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new question takes the keyboard to its first answer
  useEffect(() => (asked ? undefined : first.current?.focus({ preventScroll: true })), [step, asked])
  const choices: readonly GuideChoice[] = step === undefined ? [] : guideAnswers(step, { graph, views, catalogue }, bricks)
  const writeDetails = useWriteDetails(choices, { graph, views, catalogue })
  const hint = guideHint(step, { graph, views, catalogue }, diagnostics)
  const at = step === undefined ? GUIDE_STEPS.length : GUIDE_STEPS.indexOf(step)
  const found = findSources(graph)
  return (
    <>
      <section
        data-guide={step === undefined ? 'done' : 'asks'}
        aria-label={texts.label}
        onKeyDown={(event) => {
          if (event.key === 'Escape') {
            event.stopPropagation()
            event.preventDefault()
            close()
          } else moveFocusByArrowKey(event)
        }}
        className="absolute inset-x-3 top-3 z-panel mx-auto flex max-h-[calc(100%-1.5rem)] w-auto max-w-170 animate-fade-in flex-col gap-2.5 overflow-y-auto rounded-3 border border-line bg-raised p-3 shadow-2"
      >
        <header className="flex items-center gap-2">
          <ol className="flex min-w-0 flex-1 flex-wrap items-center gap-x-1.5 gap-y-1 text-2xs max-sm:gap-x-2">
            {GUIDE_STEPS.map((one, index) => (
              <li key={one} aria-current={index === at ? 'step' : undefined} className="flex items-center gap-1.5">
                {index > 0 && <span aria-hidden="true" className="w-4 border-line-strong border-t max-sm:hidden" />}
                <span
                  className={cx(
                    'flex items-center gap-1 whitespace-nowrap',
                    index === at ? 'font-strong text-accent' : index < at ? 'text-ink-2' : 'text-ink-3',
                  )}
                >
                  {index < at && <Check size={12} aria-hidden="true" className="text-ok" />}
                  {texts.steps[one]}
                  <span className="sr-only">{index < at ? texts.state.done : index === at ? texts.state.current : texts.state.later}</span>
                </span>
              </li>
            ))}
          </ol>
          {step !== undefined && (
            <Button size="sm" variant="ghost" onClick={close}>
              {texts.leave}
            </Button>
          )}
          {step === undefined && <IconButton size="sm" label={texts.close} icon={<X size={14} aria-hidden="true" />} onClick={close} />}
        </header>
        {found && <SourceList node={found} onAdd={() => ask({ purpose: 'value' })} />}
        {step === undefined ? (
          <div className="flex flex-wrap items-center gap-3">
            <p className="min-w-0 flex-1 text-sm">
              <span className="font-strong">{ok ? `${texts.complete} ` : ''}</span>
              {ok ? texts.ready : texts.incomplete}
            </p>
            {ok && (
              <Button ref={first} variant="primary" icon={<Play size={14} aria-hidden="true" />} onClick={() => run(dryRun)}>
                {texts.dryRun}
                <Kbd keys="Mod+Enter" className="max-sm:hidden" />
              </Button>
            )}
            {!ok && <Button onClick={() => run(nextProblem)}>{texts.showProblem}</Button>}
          </div>
        ) : (
          <fieldset className="min-w-0">
            <legend className="mb-1.5 font-strong text-sm">{texts.asks[step]}</legend>
            {writeDetails.fields}
            <div className="grid grid-cols-2 gap-2 sm:grid-cols-[repeat(auto-fit,minmax(10.5rem,1fr))]">
              {choices.map((choice, index) => (
                <GuideAnswer key={choice.id} choice={choice} ref={index === 0 ? first : undefined} onChoose={() => choose(choice)} />
              ))}
            </div>
          </fieldset>
        )}
        {hint && <p className="text-ink-2 text-xs">{hint}</p>}
      </section>
      {asked && (
        <AnswerScope name="guide-source">
          <SourceStep {...asked} onClose={() => ask(undefined)} />
        </AnswerScope>
      )}
    </>
  )
}
