'use client'
import { X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { fieldName } from '@/bricks/kit/confirmed/describe'
import type { SourceChoices } from '@/engine/workflow/source'
import type { Choosing, PickMode } from '../pick'
import { sourceTexts } from '../texts'

const texts = sourceTexts.fields

/** The props of every group of settings. */
export interface SettingsProps extends Choosing {
  choose: (change: SourceChoices) => void
  /** Lets the next click on the response choose a field. */
  startPicking: (mode: PickMode) => void
}

/** A labelled dropdown whose options are the keys of `names`. */
export function Choice<T extends string>({
  label,
  value,
  names,
  onChange,
}: {
  label: string
  value: T | undefined
  names: Readonly<Partial<Record<T, string>>>
  onChange: (value: T) => void
}) {
  const isOption = (key: string): key is T => Object.hasOwn(names, key)
  const options = Object.keys(names).filter(isOption)
  return (
    <Field label={label} reserveError={false}>
      <Select value={value} options={options.map((key) => ({ value: key, label: names[key] }))} onValueChange={onChange} />
    </Field>
  )
}

/** A labelled text field that keeps what is typed while it has the focus, even if the setting normalizes it. */
export function TextSetting({
  label,
  value,
  onChange,
  hint,
  help,
  ...input
}: {
  label: string
  value: string
  onChange: (text: string) => void
  hint?: string
  help?: string
  placeholder?: string
  maxLength?: number
  list?: string
}) {
  const [draft, setDraft] = useState<string>()
  return (
    <Field label={label} hint={hint} help={help} reserveError={false}>
      <TextInput
        {...input}
        value={draft ?? value}
        onBlur={() => setDraft(undefined)}
        onChange={(event) => {
          setDraft(event.target.value)
          onChange(event.target.value)
        }}
      />
    </Field>
  )
}

/** A small button that stands for a rarely needed setting. */
export function LinkButton({ onClick, children }: { onClick: () => void; children: ReactNode }) {
  return (
    <button type="button" className="min-h-6 self-start rounded-1 font-medium text-accent text-xs hover:underline" onClick={onClick}>
      {children}
    </button>
  )
}

/** A list of fields, to which a click on the response adds one. */
export function FieldList({
  title,
  paths,
  onChange,
  onAdd,
}: {
  title: string
  paths: readonly string[]
  onChange: (paths: string[]) => void
  onAdd: () => void
}) {
  return (
    <Field group label={title} reserveError={false}>
      {paths.map((path) => (
        <div key={path} className="flex items-center justify-between gap-2 text-xs">
          <span className="min-w-0 truncate">{fieldName(path)}</span>
          <RemoveButton path={path} onClick={() => onChange(paths.filter((other) => other !== path))} />
        </div>
      ))}
      <LinkButton onClick={onAdd}>{texts.add}</LinkButton>
    </Field>
  )
}

function RemoveButton({ path, onClick }: { path: string; onClick: () => void }) {
  return (
    <Button
      size="sm"
      variant="ghost"
      square
      aria-label={texts.remove(fieldName(path))}
      icon={<X size={13} aria-hidden="true" />}
      onClick={onClick}
    />
  )
}

/** Fields with the text that each must have. The field `focused` takes the focus when it appears. */
export function FieldTexts({
  title,
  fields,
  focused,
  onChange,
}: {
  title: string
  fields: Readonly<Record<string, string>>
  focused?: string | undefined
  onChange: (fields: Record<string, string>) => void
}) {
  const entries = Object.entries(fields)
  if (entries.length === 0) return null
  return (
    <Field group label={title} reserveError={false}>
      {entries.map(([path, text]) => (
        <div key={path} className="mb-1 flex items-center gap-1.5 text-xs last:mb-0">
          <span className="max-w-36 shrink-0 truncate">{texts.equals(fieldName(path))}</span>
          <TextInput
            id={undefined}
            aria-label={texts.equals(fieldName(path))}
            autoFocus={path === focused}
            maxLength={1000}
            value={text}
            onFocus={(event) => event.target.select()}
            onChange={(event) => onChange({ ...fields, [path]: event.target.value })}
          />
          <RemoveButton path={path} onClick={() => onChange(Object.fromEntries(entries.filter(([other]) => other !== path)))} />
        </div>
      ))}
    </Field>
  )
}
