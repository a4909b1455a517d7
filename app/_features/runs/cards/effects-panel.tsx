import type { Run } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatUtc, shortenId } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { type RunView, UNSIGNED_NOTICE } from '@/engine/core'
import { operatorTexts } from '../operator-texts'
import { isRunByOperators } from '../read-run'
import { runTexts } from '../texts'
import { heldValidityMs } from './held-reports'

const ResendEffectButton = lazyComponent(() => import('../resend-effect-button').then(({ ResendEffectButton }) => ResendEffectButton), {
  rare: true,
})

const StoredDocument = lazyComponent(() => import('../evidence/stored-document').then(({ StoredDocument }) => StoredDocument), {
  rare: true,
})

const StepPath = lazyComponent(() => import('../step-path').then(({ StepPath }) => StepPath), { rare: true })

const texts = runTexts.effects
const TONES = {
  pending: 'idle',
  retrying: 'warn',
  done: 'ok',
  failed: 'bad',
  undecided: 'idle',
  delivered: 'ok',
  undelivered: 'bad',
  nothing_due: 'idle',
} as const

type EffectsRun = Pick<Run, 'id' | 'owner' | 'role' | 'effects' | 'dueMs' | 'signed' | 'bundle' | 'brickNames'> &
  Partial<Pick<Run, 'graph'>>

/** Says who performs a run’s effects. */
export const effectsHintOf = (run: EffectsRun): string => (isRunByOperators(run) ? operatorTexts.effectsHint : texts.hint)

/** The messages and uploads of a run that also writes to a chain. Absent for a run without effects. */
export const EffectsPanel = ({ view, run }: { view: RunView; run: EffectsRun }) =>
  run.effects.length > 0 && (
    <Card title={texts.title} hint={effectsHintOf(run)}>
      <EffectList view={view} run={run} />
    </Card>
  )

/** Lists the messages and uploads of a run, with the next attempt of those that are being retried. The page reloads them after every event. */
export function EffectList({ view, run }: { view: RunView; run: EffectsRun }) {
  const hasCustomBricks = Object(run.graph).meta?.definitions !== undefined
  const brickNames = new Map(Object.entries(run.brickNames ?? {}))
  const hasOperators = isRunByOperators(run)
  // Effects use the owner’s secrets, which nodes never get, so the installation performs them for operators.
  const nameOf = (address: string) =>
    hasOperators ? operatorTexts.installation : (view.members.find((member) => member.address === address)?.city ?? address)
  const documents = new Map(view.events.flatMap(({ type, data }) => (type === 'effect.done' ? [[data.node, data.document] as const] : [])))
  const results = view.events.flatMap((event) => (event.type === 'write.decided' ? { ...event.data, atMs: event.at } : []))
  // Each write’s result comes before the steps that follow it.
  const rankOf = ({ step, write }: Run['effects'][number]) => (write === undefined ? '' : `${write}/${write === step ? '' : step}`)
  const rows = run.effects.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b), 'en'))
  const firstUnsigned = rows.find(({ write }) => write !== undefined)?.step
  return (
    <ul className="flex flex-col gap-2 text-xs">
      {rows.map(({ step, write, status, worker, detail, tries, nextAttemptMs }) => {
        const decided = results.find(({ node }) => node === write)
        const result = write === step && (status === 'pending' ? 'undecided' : status === 'done' && decided?.result.kind)
        const state = result === 'failed' ? 'undelivered' : result || (status === 'pending' && tries > 0 ? 'retrying' : status)
        const document = documents.get(step)
        // The URI is shortened here, because `StoredDocument` shows it in full below.
        const line = document ? detail.replace(document.uri, shortenId(document.uri, 14, 4)) : detail
        const attempts = [worker !== null && texts.by(nameOf(worker)), tries > 0 && texts.tries(tries)].filter(Boolean).join(' · ')
        return (
          <li key={step} className="flex flex-col gap-0.5">
            {step === firstUnsigned && <span className="mb-1 text-ink-2">{UNSIGNED_NOTICE}</span>}
            <span className="flex justify-between gap-2">
              <span className="min-w-0 break-words font-medium">
                {brickNames.get(step) ?? (hasCustomBricks ? <StepPath graph={run.graph} step={step} /> : step)}
              </span>
              <ToneText tone={TONES[state]}>{texts.states[state]}</ToneText>
            </span>
            {line && <span className="break-words text-ink-2">{line}</span>}
            {attempts && <span className="break-words text-ink-3">{attempts}</span>}
            {document && <StoredDocument id={run.id} step={step} document={document} view={view} />}
            {nextAttemptMs !== null && <span>{texts.nextAttempt(formatUtc(nextAttemptMs))}</span>}
            {status === 'failed' && run.role !== 'viewer' && (
              <ResendEffectButton
                run={run}
                step={step}
                observedMs={write === step ? Number.POSITIVE_INFINITY : (decided?.atMs ?? view.agreement?.nowMs ?? run.dueMs)}
                validityMs={heldValidityMs(run, view, step)}
              />
            )}
          </li>
        )
      })}
    </ul>
  )
}
