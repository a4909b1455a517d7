'use client'
import { useEffect, useState } from 'react'
import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import type { Outline } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { ToneText } from '@/app/_ui/display/tone-text'
import type { DryRunResult } from '@/engine/core'
import { summarizeDryRun } from '../deploy/checks/summarize-dry-run'
import { agreedValue, marksOf, outcomeSentence } from '../dry-run/view'
import { LargePortValue } from '../show/port-value'
import { rememberDraftRun } from './last-draft-run'
import type { LaidOutDraft } from './lay-out-draft'
import { draftTexts } from './texts'
import { useDryRun } from './use-dry-run'

const texts = draftTexts.dry

/** The dry run beside a draft. `onDemo` is set if the draft can switch to the demo market. */
export function DraftDryRun({ laidOut, onDemo }: { laidOut: LaidOutDraft | undefined; onDemo: (() => void) | undefined }) {
  return (
    <section aria-label={texts.title} className="wrap-anywhere flex flex-col gap-3 text-xs">
      <h3 className="font-strong">{texts.title}</h3>
      {laidOut?.compiles ? <Run laidOut={laidOut} onDemo={onDemo} /> : <p className="text-ink-3">{texts.waits}</p>}
    </section>
  )
}

function Run({ laidOut: { graph, held, outline }, onDemo }: { laidOut: LaidOutDraft; onDemo: (() => void) | undefined }) {
  // The result and the user’s consent to send requests apply to one graph only. A React key would reset them too, but it would also
  // replace the buttons, and lose a key press or click on them.
  const logic = JSON.stringify([graph.nodes, graph.wires])
  const initial = { logic, body: held.length === 0 ? { graph } : undefined }
  const [request, setRequest] = useState(initial)
  if (request.logic !== logic) setRequest(initial)
  const { body } = request
  const outcome = useDryRun(body)
  const running = body !== undefined && !outcome
  const { result, problem } = outcome ?? {}
  // The demo market stays on offer while the next dry run is in progress.
  const [lastPassed, setLastPassed] = useState(true)
  const passed = outcome ? result?.ok === true : lastPassed
  if (passed !== lastPassed) setLastPassed(passed)
  useEffect(() => {
    if (outcome?.result) rememberDraftRun(graph, summarizeDryRun(outcome.result, outcome.atMs))
  }, [graph, outcome])
  return (
    <>
      <div role="status" className="flex flex-col gap-2">
        {!body && (
          <>
            <p className="text-ink-2">{texts.held}</p>
            <p className="figures whitespace-pre-line text-2xs">{held.join('\n')}</p>
          </>
        )}
        {running && (
          <>
            <p className="text-ink-3">{texts.running}</p>
            <Skeleton className="h-8 w-3/4" />
            <Skeleton className="h-5 w-full" />
          </>
        )}
        {result && <Result result={result} wires={outline.wires} hasDemo={onDemo !== undefined} />}
        {problem && <ToneText tone="bad">{`${problem.detail} ${problem.remedy}`}</ToneText>}
      </div>
      <div className="flex flex-wrap gap-2">
        {onDemo && !passed && (
          <Button size="sm" title={texts.demoNote} onClick={onDemo}>
            {texts.demo}
          </Button>
        )}
        <Button size="sm" busy={running} onClick={() => setRequest({ logic, body: { graph } })}>
          {running ? texts.title : body ? texts.again : texts.send}
        </Button>
      </div>
    </>
  )
}

function Result({ result, wires, hasDemo }: { result: DryRunResult; wires: Outline['wires']; hasDemo: boolean }) {
  const { ok, report, reason, quorum, start } = result
  const agreed = agreedValue(result)
  const type = wires.find(({ from }) => from.node === agreed?.node && from.port === agreed.port)?.type
  return (
    <>
      {agreed && (
        <div>
          <p className="text-ink-3">{texts.agreed}</p>
          <p className="line-clamp-6">
            <LargePortValue value={agreed.value} type={type} name={agreed.port} />
          </p>
        </div>
      )}
      <WorkerSquares workers={marksOf(result)} q={quorum.needed} label={outcomeSentence(result)} />
      {agreed && <p className="text-ink-2">{outcomeSentence(result)}</p>}
      <ToneText tone={ok ? 'ok' : 'bad'} className="font-medium">
        {!ok ? texts.failed : report?.slots.length ? texts.writes : texts.passed}
      </ToneText>
      {reason && <p className="text-ink-2">{reason.message}</p>}
      {reason && !ok && !hasDemo && <p>{reason.remedy}</p>}
      {start && <p className="text-ink-3">{start.message}</p>}
    </>
  )
}
