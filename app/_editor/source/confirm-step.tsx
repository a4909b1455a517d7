'use client'
import { Plus } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextInput } from '@/app/_ui/controls/text-input'
import { MAX_NAME_LENGTH } from '@/bricks/kit/sources/limits'
import { type ConfirmedSource, countedCurrencyOf, givesNumber, inverseOf } from '@/engine/workflow/source'
import { compareResponses, type Earlier } from './compare/compare-responses'
import { Departure, EarlierPane } from './compare/earlier-pane'
import { InvertNotice } from './list/invert-notice'
import { amountIn, describeDistance, findInverse, findSpread, refuseSource } from './list/peers'
import { SpreadNotice } from './list/spread-notice'
import { sourceListTexts } from './list/texts'
import { Notice } from './notice'
import type { PickMode } from './pick'
import { marksOf, withLeading } from './response/marks'
import { ResponsePane } from './response/response-pane'
import { SettingsColumn } from './settings/settings-column'
import { StepFooter } from './step-footer'
import { sourceTexts as texts } from './texts'
import { type StepOptions, useStep } from './use-step'

const MODES = (['value', 'second', 'time', 'when'] as const).map((value) => ({ value, label: texts.response.modes[value] }))

/** What is confirmed about a response, apart from its request. */
export type ConfirmedResponse = Omit<ConfirmedSource, 'request'>

/** What the user has said about a value besides its source. */
export interface ConfirmDetails {
  /** What the value is, or empty text if the step did not ask. */
  name: string
  isFinal: boolean
  /** Whether a Sources brick uses 1 divided by the value. */
  invert?: boolean | undefined
  /** The absolute spread that the user has accepted for the Sources brick. */
  maxSpreadAbs?: string | undefined
  /** The second number of a result. */
  second?: ConfirmedResponse | undefined
}

interface Props extends StepOptions {
  text: string
  url?: unknown
  /** An earlier confirmation, which is shown beside the response. */
  earlier?: Earlier | undefined
  blockedReason: string | undefined
  /** Returns why the source cannot be used, if it cannot. */
  check?: ((source: ConfirmedResponse) => string | undefined) | undefined
  name?: string | undefined
  onNameChange?: (name: string) => void
  offersAnother?: boolean | undefined
  onConfirm: (source: ConfirmedResponse, next: 'done' | 'another', details: ConfirmDetails) => void
  onClose: () => void
}

/** A response, what is read from it, and the buttons that confirm that. */
export function ConfirmStep({ text, url, earlier, blockedReason, check, offersAnother, onConfirm, onClose, ...options }: Props) {
  const step = useStep(text, options)
  const { response, proposal, shown, mode, second } = step
  const { peers, name = '', onNameChange } = options
  const [isInverted, setInverted] = useState(options.invert === true)
  const [acceptedSpread, setAcceptedSpread] = useState<string>()
  const asksName = options.name !== undefined
  const secondPath = second?.path
  const comparison = useMemo(() => earlier && compareResponses(earlier, text, response?.source), [earlier, text, response])
  const view = useMemo(() => {
    const changes = comparison?.changes
    if (!response) return undefined
    const marks = withLeading(marksOf(response.source, shown), changes?.keys() ?? [])
    const fields = secondPath === undefined ? marks.fields : new Map(marks.fields).set(secondPath, 'second')
    return { source: response.source, changes, marks: { ...marks, fields } }
  }, [response, shown, comparison, secondPath])
  const { confirmed, result } = proposal
  const combine = confirmed?.rows?.take === 'all' ? step.combine : undefined
  const source = response &&
    confirmed &&
    result && { format: response.format, confirmed, ...(combine && { combine }), guards: step.guardForm.guards }
  const amount = peers && source && givesNumber(source) ? (result.value?.toString() ?? amountIn(source, text)) : undefined
  const inverse = peers && amount !== undefined ? (isInverted ? inverseOf(amount) : findInverse(amount, peers)) : undefined
  const invert = isInverted && (amount === undefined || inverse !== undefined)
  const objection = source && ((peers && refuseSource({ ...source, invert }, peers)) ?? step.secondProblem ?? check?.(source))
  const used = invert ? inverse : amount
  const isCompared = peers && source && used !== undefined && !objection && (invert || !inverse)
  const spread = isCompared ? findSpread(used, source.guards, peers) : undefined
  // Another value gets another proposal, which the user has not accepted yet.
  const maxSpreadAbs = spread === acceptedSpread ? spread : undefined
  const distance = isCompared && !maxSpreadAbs ? describeDistance(used, peers, { offersSpread: spread !== undefined }) : undefined
  const counted = source && countedCurrencyOf({ url, confirmed, quote: peers?.quote }, peers?.pair)
  const disabledReason =
    blockedReason ?? step.blockedReason ?? objection ?? (asksName && name.trim() === '' ? texts.blocked.name : undefined)
  const isAlone = source && (proposal.isFinal || !givesNumber(source))
  function confirm(next: 'done' | 'another') {
    if (!source) return
    const other = second?.proposal.confirmed && {
      format: source.format,
      confirmed: second.proposal.confirmed,
      guards: second.guardForm.guards,
    }
    onConfirm(source, next, {
      name: name.trim(),
      isFinal: options.isResult || (proposal.isFinal && source.confirmed.value.as === 'decimal'),
      second: other,
      invert,
      maxSpreadAbs,
    })
  }
  const picker = (
    <>
      <Segmented<PickMode>
        label={texts.response.picks}
        className="whitespace-nowrap"
        value={mode}
        options={MODES.filter(({ value }) => value !== 'second' || options.isResult)}
        onValueChange={step.startPicking}
      />
      <p aria-live="polite" className="min-w-48 flex-1 font-medium text-xs">
        {mode === 'value' && step.confirmed?.rows ? texts.response.columnPrompt : texts.response.prompts[mode]}
      </p>
    </>
  )
  return (
    <>
      {comparison && <Departure fault={comparison.departure} />}
      <div className="flex min-h-0 flex-1 gap-4 max-lg:flex-none max-lg:flex-col">
        <div className="flex min-h-0 min-w-0 flex-1 flex-col gap-2 max-lg:flex-none">
          {view && <div className="flex flex-wrap items-center gap-x-3 gap-y-2">{picker}</div>}
          <div className="flex min-h-0 flex-1 gap-3 max-lg:flex-none max-lg:flex-col-reverse">
            {earlier && comparison && <EarlierPane earlier={earlier} view={comparison.earlierView} />}
            <ResponsePane
              title={earlier ? texts.compare.after : texts.response.title}
              text={text}
              view={view && { ...view, onPick: step.pick, onPickColumn: step.pickColumn, onRole: step.setRole }}
            />
          </div>
        </div>
        <SettingsColumn step={step} objection={objection} distance={distance} isConfirmedBefore={earlier !== undefined}>
          {amount !== undefined && inverse !== undefined && (
            <InvertNotice amount={amount} inverse={inverse} isInverted={isInverted} onChange={setInverted} />
          )}
          {spread && (
            <SpreadNotice
              spread={spread}
              isAccepted={maxSpreadAbs !== undefined}
              onChange={(isOn) => setAcceptedSpread(isOn ? spread : undefined)}
            />
          )}
          {counted && (
            <Notice tone={counted.doubt ? 'warn' : 'info'} title={sourceListTexts.countsAs(counted.currency)}>
              {counted.named && <p role="alert">{`${counted.doubt} ${sourceListTexts.setQuote(counted.named)}`}</p>}
            </Notice>
          )}
        </SettingsColumn>
      </div>
      <StepFooter>
        {asksName && (
          <div className="flex min-w-0 items-center gap-2.5 max-lg:w-full lg:mr-4 lg:w-104">
            <span aria-hidden="true" className="shrink-0 font-strong text-sm">
              {texts.name.question}
            </span>
            <TextInput
              aria-label={texts.name.question}
              aria-required
              maxLength={MAX_NAME_LENGTH}
              placeholder={options.isResult ? texts.name.resultExample : texts.name.example}
              value={name}
              onChange={(event) => onNameChange?.(event.target.value)}
            />
          </div>
        )}
        <Button variant="ghost" className="max-sm:hidden" onClick={onClose}>
          {texts.cancel}
        </Button>
        {offersAnother && (
          <Button
            icon={<Plus size={14} aria-hidden="true" />}
            disabledReason={isAlone ? texts.blocked.alone : disabledReason}
            onClick={() => confirm('another')}
          >
            {texts.another}
          </Button>
        )}
        <Button variant="primary" disabledReason={disabledReason} onClick={() => confirm('done')}>
          {texts.confirm}
        </Button>
      </StepFooter>
    </>
  )
}
