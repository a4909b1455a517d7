import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import type { Tone } from '@/app/_ui/display/badge'
import { largeValueClass, NumberValue } from '@/app/_ui/display/number-value'
import { ToneText } from '@/app/_ui/display/tone-text'
import type { DryRunOutcome, Step, TraceView } from '@/engine/core'
import { agreedValue, marksOf, outcomeSentence } from '../dry-run/view'
import { exactNumberOf, formatPortValue } from '../show/values'
import type { Runnable } from './check-form'
import { formTexts } from './texts'
import { timestampTexts } from './timestamp-texts'

const texts = formTexts.dry

/** With more outputs than this, a feed that is written takes one line. */
const MAX_LARGE_OUTPUTS = 4

interface ResultProps {
  runnable: Runnable
  result: DryRunOutcome
  /** Whether the trigger’s input was an example instead of real data. */
  hasExampleInput: boolean
}

/** What a dry run would write or send, and what failed on the way. */
export function RunResult({ runnable, result, hasExampleInput }: ResultProps) {
  const { ok, reason, quorum, start, sourceErrors } = result
  const { steps } = runnable.compiled.plan
  const titleOf = (id: string) => runnable.titles[id] ?? id
  const outputs = steps.flatMap((step) => {
    const trace = result.steps[step.id]
    return (step.kind === 'settle' || step.kind === 'effect') && trace && trace.state !== 'fault' ? [{ step, trace }] : []
  })
  const faults = steps.flatMap(({ id }) => {
    const message = result.steps[id]?.fault?.message
    // The failed sources and the reason already explain a failed run.
    return message === undefined || (!ok && (sourceErrors || reason?.message.includes(message))) ? [] : [{ id, message }]
  })
  const lacksTimestamp = steps.some(({ id, brick }) => brick === 'max-age' && result.steps[id]?.fault?.code === 'timestamp_missing')
  const hasOutput = outputs.some(({ trace }) => trace.state === 'ok')
  const isCompact = outputs.length > MAX_LARGE_OUTPUTS
  const agreed = agreedValue(result)

  function verdict(): [Tone, string] {
    if (!ok) return ['bad', texts.failed]
    if (result.sample) return ['warn', texts.passedSample]
    if (sourceErrors || faults.length > 0) return ['warn', texts.passedPartly]
    if (!hasOutput) return ['neutral', texts.noOutput]
    return hasExampleInput ? ['neutral', texts.passedExample] : ['ok', texts.passed]
  }
  const [tone, summary] = verdict()

  return (
    <>
      <ToneText tone={tone} className="font-medium">
        {summary}
      </ToneText>
      {!ok && !result.sample && sourceErrors && <p>{texts.unreachable}</p>}
      {reason && (
        <p className="text-ink-2">{ok ? reason.message : `${reason.message} ${lacksTimestamp ? timestampTexts.remedy : reason.remedy}`}</p>
      )}
      {ok && outputs.length > 0 && (
        <ul aria-label={texts.outputs} className={isCompact ? 'grid gap-x-6 gap-y-1 lg:grid-cols-2' : 'flex flex-col gap-3'}>
          {outputs.map(({ step, trace }) => (
            <Output
              key={step.id}
              title={titleOf(step.id)}
              step={step}
              trace={trace}
              compiled={runnable.compiled}
              shownReason={reason?.message}
              isCompact={isCompact}
            />
          ))}
        </ul>
      )}
      {ok && !hasOutput && agreed && (
        <p>
          <span className="text-ink-3">{texts.agreed}</span>{' '}
          <span className="figures">
            <WrittenValue name={agreed.port} value={agreed.value} type={runnable.compiled.types[`${agreed.node}.${agreed.port}`]} />
          </span>
        </p>
      )}
      {sourceErrors && (
        <Failures label={texts.failedSources} rows={sourceErrors.causes.map(({ cause, sources }) => [cause, cause, sources.join(', ')])} />
      )}
      {faults.length > 0 && <Failures label={texts.failedSteps} rows={faults.map(({ id, message }) => [id, titleOf(id), message])} />}
      {result.observations.length > 0 && <WorkerSquares workers={marksOf(result)} q={quorum.needed} label={outcomeSentence(result)} />}
      {agreed && <p className="text-ink-2">{outcomeSentence(result)}</p>}
      {(start || hasExampleInput) && <p className="text-ink-2">{start?.message ?? texts.exampleInput}</p>}
    </>
  )
}

/** Records and lists are shown in full, where the editor’s wires only count their entries. A short value that is alone is set large. */
function WrittenValue({
  name,
  value,
  type,
  isAlone = false,
}: {
  name: string
  value: unknown
  type: string | undefined
  isAlone?: boolean
}) {
  const number = exactNumberOf(value, type)
  if (number !== undefined) return <NumberValue value={number} name={name} large={isAlone} />
  const text = typeof value === 'object' && value !== null ? JSON.stringify(value) : formatPortValue(value, type)
  return <span className={isAlone && text.length <= 24 ? largeValueClass(text) : undefined}>{text}</span>
}

interface OutputProps {
  title: string
  step: Step
  trace: TraceView
  compiled: Runnable['compiled']
  /** The run’s reason, which is not repeated. */
  shownReason: string | undefined
  isCompact: boolean
}

function Output({ title, step, trace, compiled, shownReason, isCompact }: OutputProps) {
  const isWrite = trace.state === 'ok' && step.kind === 'settle'
  const point = compiled.settlements.find(({ node }) => node === step.id)
  const target = point?.answer || point?.account ? undefined : (point?.feed?.description ?? point?.call?.name ?? point?.interface)
  // An answer’s request is not written. It is shown only if there is no response, as for randomness.
  const hidden =
    point?.answer && Object.keys(step.inputs).some((port) => port !== 'run' && port !== 'request') ? ['run', 'request'] : ['run']
  const values = Object.entries(step.inputs).flatMap(([port, from]) =>
    isWrite && !hidden.includes(port) && Object.hasOwn(trace.inputs, port)
      ? [{ name: port, value: trace.inputs[port], type: compiled.types[`${from.node}.${from.port}`] }]
      : [],
  )
  if (isCompact && point?.feed && values[0])
    return (
      <li className="figures flex items-baseline justify-between gap-2">
        <span className="text-ink-2">{target}</span>
        <WrittenValue {...values[0]} />
      </li>
    )
  return (
    <li className="col-span-full">
      <p className="text-ink-3">
        {trace.state !== 'ok' ? texts.skipped : isWrite ? texts.writes : texts.sends} · {title}
        {target && ` · ${target}`}
      </p>
      {values.map((one) => (
        <p key={one.name} className="figures line-clamp-6">
          {values.length > 1 && <span className="text-ink-3">{one.name}: </span>}
          <WrittenValue {...one} isAlone={values.length === 1} />
        </p>
      ))}
      {trace.reason !== undefined && trace.reason !== shownReason && <p className="whitespace-pre-line text-sm">{trace.reason}</p>}
      {trace.items && trace.items.length > 1 && <p className="text-ink-3">{texts.firstOf(trace.items.length)}</p>}
    </li>
  )
}

function Failures({ label, rows }: { label: string; rows: readonly (readonly [key: string, title: string, text: string])[] }) {
  return (
    <div>
      <p className="text-ink-3">{label}</p>
      <ul aria-label={label}>
        {rows.map(([key, title, text]) => (
          <li key={key}>
            <span className="font-medium">{title}:</span> <span className="text-ink-2">{text}</span>
          </li>
        ))}
      </ul>
    </div>
  )
}
