'use client'
import { useRouter } from 'next/navigation'
import { useEffect, useRef, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '@/app/_client/api'
import { useKeptState } from '@/app/_client/reload/use-kept-state'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { ToneText } from '@/app/_ui/display/tone-text'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { type Answers, type Chip, type Graph, looksLikeJob } from '@/engine/core'
import { requestGuide } from '../empty/handover'
import { PayListGuide } from '../empty/pay-list/lazy'
import { DraftDryRun } from './draft-dry-run'
import { DraftFrame } from './draft-frame'
import { DraftPicture } from './draft-picture'
import { DraftSettings } from './draft-settings'
import { DraftSources } from './draft-sources'
import { JobLists } from './job-lists'
import { NearestTemplates } from './nearest-templates'
import { PayListOffer } from './pay-list-offer'
import { QuestionCard } from './question-card'
import { questionsToShow } from './questions-to-show'
import { SentenceField } from './sentence-field'
import type { DraftSource } from './source'
import { draftTexts as texts } from './texts'
import { useDraft } from './use-draft'

/**
 * The controls that keep the focus when a draft arrives, because the user’s next key press is meant for them. A source’s button does not,
 * because it only gets the focus back from its dialog.
 */
const KEEPS_FOCUS = ':is(a, button, input, summary, textarea):not([data-source-button])'

/** Turns a sentence or an imported job into a workflow. The result opens as a new workflow, or on the `canvas` behind the dialog. */
export function DraftWindow({
  source: first,
  canvas,
  onClose,
}: {
  source: DraftSource
  canvas?: { isEmpty: boolean; take: (graph: Graph) => void }
  onClose: () => void
}) {
  const { source, draft, laidOut, problem, answers, confirmations, busy, answer, confirm, undo, retry, rewrite } = useDraft(first)
  const { create, openTemplate, openGuide, creating, createProblem } = useNewWorkflow()
  const [payList, setPayList] = useKeptState<{ url: string | undefined } | undefined>('draft-pay-list', undefined)
  const [skippedText, setSkippedText] = useState<string>()
  const { questions, chips } = draft ? questionsToShow(draft, skippedText === source.text) : { questions: [], chips: [] }
  const sources = (!draft?.paysList && draft?.sources) || []
  const unconfirmed = sources.filter(({ state }) => state !== 'confirmed').length
  // A single URL keeps its chip, because it can be replaced by a price.
  const isListed = ({ id, about }: Chip) => sources.some(({ topics }) => topics.includes(id)) && (about !== 'source' || sources.length > 1)
  // The question that the user opened stays open until it gets a valid answer.
  const [chosen, setChosen] = useState<{ id: string | undefined; answers: Answers | undefined }>()
  const choose = (id: string | undefined) => setChosen({ id, answers })
  const isDismissed = chosen !== undefined && chosen.id === undefined
  const activeQuestion =
    [...questions, ...chips].find((one) => one.id === chosen?.id && (chosen.answers === answers || one.problem)) ??
    questions[0] ??
    (isDismissed ? undefined : chips.find(offersSampleReceiver))
  const chip = chips.find((one) => one === activeQuestion)
  const next = activeQuestion && questions.length > 1 ? questions[(questions.indexOf(activeQuestion) + 1) % questions.length] : undefined
  const isJob = draft ? draft.from !== 'sentence' : source.fileName !== undefined || looksLikeJob(source.text)
  const hasDemo =
    answers?.market !== 'demo' && chips.some(({ id, choices }) => id === 'market' && choices.some(({ value }) => value === 'demo'))
  const open = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (laidOut && !activeQuestion && unconfirmed === 0 && !document.activeElement?.matches(KEEPS_FOCUS)) open.current?.focus()
  }, [laidOut, activeQuestion, unconfirmed])
  const ready = { busy: busy || creating, disabledReason: laidOut || busy ? undefined : texts.notYet }
  const hasExistingBricks = canvas?.isEmpty === false
  // The guide asks for everything that the template would leave to find among its bricks.
  const payListAt = (url: string | undefined) => (canvas?.isEmpty ? setPayList({ url }) : openGuide(url))
  if (payList) return <PayListGuide url={payList.url} onClose={onClose} />
  return (
    <DraftFrame
      title={draft ? texts.titles[draft.from] : isJob ? texts.job : texts.titles.sentence}
      note={source.fileName}
      onBack={chip && (() => choose(undefined))}
      onClose={onClose}
    >
      <div aria-busy={busy} className="relative flex min-h-0 flex-1 max-md:flex-col max-md:overflow-y-auto">
        <div className="flex min-w-0 flex-col gap-3 p-4 md:flex-1 md:overflow-y-auto">
          {!isJob && <SentenceField first={source.text} onDraft={rewrite} />}
          {problem && <Failed title={texts.failed} problem={problem} onRetry={problem.retry ? retry : undefined} />}
          {draft?.modelProblem !== undefined && (
            <ToneText tone="warn" className="wrap-anywhere text-xs">
              {texts.model(draft.modelProblem)}
            </ToneText>
          )}
          {draft?.paysList ? (
            <PayListOffer busy={busy || creating} onOpen={() => payListAt(draft.templates?.[0]?.listUrl)} />
          ) : (
            <NearestTemplates
              templates={draft?.templates}
              disabled={busy || creating}
              onOpen={(slug, url) => (slug === 'pay-list' ? payListAt(url) : openTemplate(slug, canvas?.isEmpty ? canvas.take : undefined))}
            />
          )}
          <DraftSettings chips={chips.filter((one) => !isListed(one))} open={chip?.id} onOpen={choose} />
          {draft && sources.length > 0 && (
            <DraftSources
              key={source.text}
              draft={draft}
              confirmations={confirmations}
              openChip={chip?.id}
              onOpenChip={choose}
              onConfirm={confirm}
              onSkip={() => setSkippedText(source.text)}
            />
          )}
          {activeQuestion && (
            <QuestionCard
              key={activeQuestion.id}
              question={activeQuestion}
              caption={chip ? texts.question.now(chip.label) : texts.question.left(questions.length)}
              leave={
                chip
                  ? { label: texts.question.keep, act: () => choose(undefined) }
                  : next && { label: texts.question.later, act: () => choose(next.id) }
              }
              onAnswer={(value) => answer(activeQuestion.id, value)}
            />
          )}
          {laidOut && <DraftPicture laidOut={laidOut} />}
          {!laidOut && !problem && !draft?.templates?.length && (
            <p className="dotted flex h-56 items-center justify-center rounded-3 border border-line text-ink-2 text-xs">
              {!draft ? texts.drafting : questions.length > 0 ? texts.noGraph : sources.length > 0 ? texts.sources.noGraph : texts.nothing}
            </p>
          )}
        </div>
        {!problem && !draft?.paysList && (
          <div className="relative flex shrink-0 flex-col gap-4 border-line bg-panel p-4 max-md:grow max-md:border-t md:w-facts md:overflow-y-auto md:border-l">
            <DraftDryRun laidOut={laidOut} onDemo={hasDemo ? () => answer('market', 'demo') : undefined} />
            {draft && <JobLists draft={draft} onAsk={choose} />}
          </div>
        )}
      </div>
      <footer className="flex flex-wrap items-center justify-end gap-2 border-line border-t px-4 py-3">
        {createProblem && <Failed title={texts.notOpened} problem={createProblem} />}
        <p role="status" className="grow text-ink-3 text-xs max-md:w-full">
          {laidOut && unconfirmed > 0 && `${texts.sources.open(unconfirmed)} `}
          {laidOut && draft?.questions.length ? texts.asNotes(draft.questions.length) : texts.unsaved}
        </p>
        {undo && (
          <Button variant="ghost" onClick={undo}>
            {texts.question.undo}
          </Button>
        )}
        {hasExistingBricks && (
          <Button {...ready} onClick={() => laidOut && canvas.take(laidOut.graph)}>
            {texts.add}
          </Button>
        )}
        <Button
          ref={open}
          variant={unconfirmed > 0 ? 'secondary' : 'primary'}
          className="max-md:grow"
          {...ready}
          onClick={() => laidOut && (canvas?.isEmpty ? canvas.take : create)(laidOut.graph)}
        >
          {hasExistingBricks ? texts.openNew : texts.open}
        </Button>
      </footer>
    </DraftFrame>
  )
}

/** A contract that is still unknown is shown as a question, because the deploy sheet cannot change the function to the Sample receiver’s. */
const offersSampleReceiver = ({ id, by, choices }: Chip): boolean =>
  id === 'contract' && by === 'assumed' && choices.some(({ value }) => value === 'sample')

function Failed({ title, problem, onRetry }: { title: string; problem: Problem; onRetry?: (() => void) | undefined }) {
  return <ErrorState className="w-full" title={title} what={problem.detail} remedy={problem.remedy} code={problem.code} onRetry={onRetry} />
}

function useNewWorkflow() {
  const router = useRouter()
  const [creating, setCreating] = useState(false)
  const [createProblem, setRefusal] = useState<Problem>()
  async function attempt(open: () => Promise<void>) {
    setCreating(true)
    setRefusal(undefined)
    try {
      await open()
    } catch (error) {
      setRefusal(toProblem(error))
      setCreating(false)
    }
  }
  async function openNew(from: { graph: Graph } | { template: string }) {
    const { id } = await callApi(routes.createWorkflow, { body: { ...from, numbered: true } })
    router.push(`/w/${id}`)
  }
  const create = (graph: Graph) => attempt(() => openNew({ graph }))
  const openTemplate = (slug: string, take: ((graph: Graph) => void) | undefined) =>
    attempt(async () => (take ? take((await callApi(routes.getTemplate, { params: { slug } })).graph) : openNew({ template: slug })))
  const openGuide = (listUrl: string | undefined) =>
    attempt(async () => {
      requestGuide('pay-list', listUrl)
      // The router would keep the editor of a workflow that began at this address.
      location.assign(withBasePath('/w/new'))
    })
  return { create, openTemplate, openGuide, creating, createProblem }
}
