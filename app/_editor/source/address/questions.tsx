'use client'
import { type FormEvent, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { parseDurations } from '@/bricks/kit/fixes/durations'
import { type AddressQuestion, addressGuardsSchema } from '@/engine/workflow/source'
import type { Answers } from './choose-candidates'
import { addressTexts as texts } from './texts'

const submitting = (action: () => void) => (event: FormEvent) => {
  event.preventDefault()
  action()
}

interface QuestionProps {
  question: AddressQuestion
  /** The answer that was sent last, and the text that has been typed since. */
  sent: string
  typed: string | undefined
  onType: (text: string) => void
  onAnswer: (text: string) => void
}

/** A choice that the chain does not settle. */
export function QuestionField({
  question: { field, text, options, isOptional = false },
  sent,
  typed = sent,
  onType,
  onAnswer,
}: QuestionProps) {
  return (
    <form noValidate className="shrink-0" onSubmit={submitting(() => onAnswer(typed))}>
      <Field label={text} optional={isOptional} reserveError={false}>
        <div className="flex flex-wrap gap-2">
          {field === 'token' ? (
            <Select
              value={options.find(({ value }) => value.toLowerCase() === sent.toLowerCase())?.value}
              options={options.map(({ value, title }) => ({ value, label: title }))}
              onValueChange={onAnswer}
            />
          ) : (
            <>
              <div className="w-32 shrink-0">
                <TextInput mono maxLength={41} value={typed} onChange={(event) => onType(event.target.value)} />
              </div>
              {typed !== sent && <Button type="submit">{texts.apply}</Button>}
              {options.map(
                ({ value, title }) =>
                  value !== sent && (
                    <Button key={value} type="button" onClick={() => onAnswer(value)}>
                      {title}
                    </Button>
                  ),
              )}
            </>
          )}
        </div>
      </Field>
    </form>
  )
}

/** Asks for the view function of a rate that was not found by itself. */
export function RateForm({ answers, onAnswer }: { answers: Answers; onAnswer: (answers: Answers) => void }) {
  const [call, setCall] = useState(answers.call ?? '')
  const [argument, setArgument] = useState(answers.argument ?? '')
  // The other answers were given for another function.
  const submit = () => onAnswer(call.trim() ? { call: call.trim(), argument: argument.trim() || undefined } : {})
  return (
    <form noValidate className="grid shrink-0 items-end gap-2 sm:grid-cols-[1fr_1fr_auto]" onSubmit={submitting(submit)}>
      <Field label={texts.rate.call} reserveError={false}>
        <TextInput
          mono
          maxLength={80}
          placeholder={texts.rate.callExample}
          value={call}
          onChange={(event) => setCall(event.target.value)}
        />
      </Field>
      <Field label={texts.rate.argument} optional reserveError={false}>
        <TextInput
          mono
          maxLength={80}
          placeholder={texts.rate.argumentExample}
          value={argument}
          onChange={(event) => setArgument(event.target.value)}
        />
      </Field>
      <Button type="submit">{texts.rate.read}</Button>
      <p className="col-span-full text-2xs text-ink-3">{texts.rate.help}</p>
    </form>
  )
}

/** Asks how old a feed’s answer may be. The lookup refuses a feed that is updated less often than the proposed max age allows. */
export function MaxAgeForm({ onAnswer }: { onAnswer: (maxAgeMs: number) => void }) {
  const [text, setText] = useState('')
  const [isInvalid, setIsInvalid] = useState(false)
  function submit() {
    const [ms, other] = parseDurations(text)
    const maxAgeMs = other === undefined ? addressGuardsSchema.shape.maxAgeMs.safeParse(ms).data : undefined
    setIsInvalid(maxAgeMs === undefined)
    if (maxAgeMs !== undefined) onAnswer(maxAgeMs)
  }
  return (
    <form noValidate className="shrink-0" onSubmit={submitting(submit)}>
      <Field label={texts.maxAge.label} error={isInvalid ? texts.maxAge.invalid : undefined} reserveError={false}>
        <div className="flex gap-2">
          <div className="w-32 shrink-0">
            <TextInput maxLength={40} placeholder={texts.maxAge.example} value={text} onChange={(event) => setText(event.target.value)} />
          </div>
          <Button type="submit">{texts.apply}</Button>
        </div>
      </Field>
    </form>
  )
}
