'use client'
import { type FormEvent, useId, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { TextInput } from '@/app/_ui/controls/text-input'
import { useShell } from '../../commands/use-run'
import { useStepName } from '../../show/step-names'
import { exactNumberOf, formatPortValue } from '../../show/values'
import type { TestedValue, TriedValue } from '../../state/dry-run'
import { dryRunPanelTexts } from '../../texts/dry-run-panels'
import type { RunFacts } from './run-facts'
import { keyOf, readTried, withTried } from './tested-values'

const texts = dryRunPanelTexts.trial

/** A field for each value that a decision has tested, which repeats the dry run with another value in its place. */
export function TryValues({ tested, trial, facts }: { tested: readonly TestedValue[]; trial: readonly TriedValue[]; facts: RunFacts }) {
  const shell = useShell()
  const nameOf = useStepName()
  function labelOf({ node, port }: TestedValue): string {
    const label = facts.hasSeveralValues && tested.length === 1 && facts.labelOf({ node, port })
    if (tested.length === 1) return label ? texts.labelFor(label) : texts.label
    const step = facts.steps.get(node)
    const hasSibling = tested.some((other) => other.node === node && other.port !== port)
    const detail = hasSibling ? port : step?.definition?.editor?.subtitle?.(step.config)
    return texts.labelFor(detail ? `${nameOf(node)} (${detail})` : nameOf(node))
  }
  return (
    <div className="flex max-w-full flex-wrap gap-x-3 gap-y-1">
      {tested.map((value) => (
        <TryField
          key={keyOf(value)}
          label={labelOf(value)}
          tested={value}
          triedText={trial.find((tried) => keyOf(tried) === keyOf(value))?.text ?? ''}
          onTry={(tried) => shell.dryRun({ kind: 'try', trial: withTried(trial, tried, facts) })}
        />
      ))}
    </div>
  )
}

interface TryFieldProps {
  label: string
  tested: TestedValue
  triedText: string
  onTry: (tried: TriedValue) => void
}

function TryField({ label, tested, triedText, onTry }: TryFieldProps) {
  const id = useId()
  // What the user has typed is shown until the run that is shown has tried something else.
  const [entry, setEntry] = useState({ triedText, text: triedText, refusal: '' })
  if (entry.triedText !== triedText) setEntry({ triedText, text: triedText, refusal: '' })
  const { text, refusal } = entry
  function submit(event: FormEvent) {
    event.preventDefault()
    const read = text === '' ? { refusal: texts.empty } : readTried(tested, text, Date.now())
    if ('refusal' in read) setEntry({ ...entry, refusal: read.refusal })
    else onTry(read)
  }
  return (
    <form onSubmit={submit} className="max-w-full text-xs">
      <label htmlFor={id} className="block max-w-64 truncate text-2xs text-ink-3" title={label}>
        {label}
      </label>
      <div className="flex items-center gap-1.5">
        <TextInput
          id={id}
          mono
          className="w-32"
          value={text}
          placeholder={formatPortValue(tested.value, tested.type, { short: exactNumberOf(tested.value, tested.type) === undefined })}
          {...(refusal && { 'aria-invalid': true, 'aria-describedby': `${id}refusal` })}
          onChange={({ target }) => setEntry({ triedText, text: target.value, refusal: '' })}
        />
        <Button type="submit">{texts.submit}</Button>
      </div>
      {refusal && (
        <p id={`${id}refusal`} role="alert" className="mt-1 max-w-64 text-bad">
          {refusal}
        </p>
      )}
    </form>
  )
}
