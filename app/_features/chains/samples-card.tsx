'use client'
import { type FormEvent, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '@/app/_client/api'
import { RequireRole } from '@/app/_client/require-role'
import { refreshQueries } from '@/app/_client/use-query'
import type { ChainInfo, SampleEvent } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { MonoId } from '@/app/_ui/display/mono'
import { formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { SampleConsumers } from './sample-consumers'
import { sampleTexts as texts } from './sample-texts'
import { TransactionLink } from './transaction-link'

const FORMS = [
  { event: 'Transfer', fields: ['amount', 'to'] },
  { event: 'PriceSet', fields: ['price'] },
] as const

/** Every sample consumer has one of these events. The sample operator has none, and no row of its own. */
const CONSUMER_EVENTS = ['UpkeepDue', 'RequestSent', 'ReportReceived']

const findSample = ({ samples }: ChainInfo, event: string) =>
  samples.find(({ abi }) => abi.some((item) => item.startsWith(`event ${event}(`)))

/** The sample contracts that `chain.samples` lists, with the buttons that make them emit an event or send a request. */
export function SamplesCard({ chain, isFoldable = false }: { chain: ChainInfo; isFoldable?: boolean }) {
  const [isOpen, setOpen] = useState(!isFoldable)
  const forms = FORMS.flatMap((form) => {
    const sample = findSample(chain, form.event)
    return sample ? [{ ...form, sample }] : []
  })
  const hasConsumers = CONSUMER_EVENTS.some((event) => findSample(chain, event))
  if (forms.length === 0 && !hasConsumers) return null
  const toggle = (
    <Button size="sm" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
      {isOpen ? texts.hide : texts.show}
    </Button>
  )
  return (
    <RequireRole least="editor">
      <Card flush title={texts.title} hint={isOpen ? texts.hint : texts.foldedHint} end={isFoldable ? toggle : undefined}>
        {isOpen && (
          <div className="flex flex-col gap-4 px-4 pb-4">
            {forms.map((form) => (
              <SampleForm key={form.event} chain={chain} {...form} />
            ))}
            {hasConsumers && <SampleConsumers chain={chain} />}
          </div>
        )}
      </Card>
    </RequireRole>
  )
}

function SampleForm({ chain, sample, event, fields }: (typeof FORMS)[number] & { chain: ChainInfo; sample: ChainInfo['samples'][number] }) {
  const [{ isBusy = false, emitted, problem }, setState] = useState<{
    isBusy?: boolean
    emitted?: { transaction: string; block: number }
    problem?: Problem
  }>({})

  async function emit(submit: FormEvent<HTMLFormElement>) {
    submit.preventDefault()
    if (isBusy) return
    const body = bodyOf(event, new FormData(submit.currentTarget))
    setState({ isBusy: true })
    try {
      setState({ emitted: await callApi(routes.emitSampleEvent, { params: { chain: chain.id }, body }) })
      for (const changed of ['chains', 'runs']) void refreshQueries(changed)
    } catch (error) {
      setState({ problem: toProblem(error) })
    }
  }

  return (
    <form aria-label={sample.name} className="flex flex-col gap-2" onSubmit={(submit) => void emit(submit)}>
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 text-xs">
        <span className="font-medium">{sample.name}</span>
        <MonoId id={sample.address} className="mr-auto text-ink-3" />
        <span aria-live="polite" className="text-ink-2">
          {emitted && (
            <>
              {texts.emitted(formatCount(emitted.block))} <TransactionLink chainId={chain.id} chain={chain} hash={emitted.transaction} />
            </>
          )}
        </span>
      </div>
      {event === 'PriceSet' && <p className="text-ink-2 text-xs">{texts.accepts}</p>}
      <div className="flex gap-2 max-sm:flex-col sm:items-end">
        {fields.map((name) => {
          const { label, first, optional } = texts.fields[name]
          return (
            <Field key={name} label={label} optional={optional} reserveError={false} className={name === 'to' ? 'sm:w-88' : 'sm:w-40'}>
              <TextInput
                mono
                name={name}
                defaultValue={first}
                aria-invalid={problem?.errors?.some(({ path }) => path === name) || undefined}
              />
            </Field>
          )
        })}
        <Button type="submit" busy={isBusy}>
          {texts.emit(event)}
        </Button>
      </div>
      {problem?.errors?.map(({ path, message }) => (
        <p key={path} role="alert" className="text-bad text-xs">
          {message}
        </p>
      ))}
      {problem && !problem.errors && <ErrorState title={problem.title} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
    </form>
  )
}

function bodyOf(event: SampleEvent['event'], form: FormData): SampleEvent {
  const readField = (name: string) => String(form.get(name)).trim()
  return event === 'PriceSet'
    ? { event, price: readField('price') }
    : { event, amount: readField('amount'), to: readField('to') || undefined }
}
