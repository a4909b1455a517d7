'use client'
import { FileJson } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '@/app/_ui/cx'
import { Popover } from '@/app/_ui/overlays/popover'
import { widgetTexts } from '../../../texts/widgets'
import { WidgetFrame } from '../frame'
import { nameOf, shownValue, textOf, type WidgetProps } from '../widget'
import { SettingPicker, TargetPicker } from './contract-pickers'
import { type AbiValue, readSignature } from './read-abi'

const texts = widgetTexts.abi

/** A function or event of a contract: its signature, typed or picked from an ABI, and its parameters as rows. */
export function AbiWidget(props: WidgetProps) {
  const { field, node, onChange } = props
  const use = field.schema.abi ?? 'write'
  const [open, setOpen] = useState(false)
  const signature = textOf(shownValue(props))
  const entry = readSignature(signature, use === 'event' ? 'event' : 'function')
  // A function in a list of calls has its own contract, and cannot change other settings.
  const writesToTarget = use === 'write' && props.onChangeSettings !== undefined
  function pick(next: string) {
    onChange(next)
    setOpen(false)
  }
  return (
    <WidgetFrame
      props={props}
      hint={
        <Popover
          label={texts.title}
          align="end"
          open={open}
          onOpenChange={setOpen}
          className="!w-80"
          trigger={
            <Button size="sm" variant="ghost" className="-my-1 -mr-2" icon={<FileJson size={12} aria-hidden="true" />}>
              {texts.open}
            </Button>
          }
        >
          {writesToTarget ? (
            <TargetPicker use={use} maxLength={field.schema.maxLength} node={node.id} onPick={pick} />
          ) : (
            <SettingPicker use={use} maxLength={field.schema.maxLength} contract={node.config.contract} onPick={pick} />
          )}
        </Popover>
      }
    >
      <TextInput
        mono
        value={signature}
        aria-label={nameOf(field)}
        placeholder={field.schema.placeholder}
        onChange={(event) => onChange(event.target.value)}
      />
      {typeof entry !== 'string' && (
        <div className="mt-1.5 rounded-2 border border-line bg-field px-2 py-1">
          <Values title={texts.parameters} values={entry.inputs} />
          {use === 'read' && <Values title={texts.returns} values={entry.outputs} />}
        </div>
      )}
    </WidgetFrame>
  )
}

function Values({ title, values }: { title: string; values: readonly AbiValue[] }) {
  return (
    <dl className="text-2xs [&+dl]:mt-1 [&+dl]:border-line [&+dl]:border-t [&+dl]:pt-1">
      <dt className="sr-only">{title}</dt>
      {values.length === 0 && (
        <dd className="flex h-5 items-center justify-between text-ink-3">
          {title}: {texts.nothing}
        </dd>
      )}
      {values.map(({ name, type, indexed }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a parameter is its place; several may have no name
        <dd key={at} className="flex min-h-5 items-center justify-between gap-3">
          <span className={cx('truncate', name === '' && 'text-ink-3')}>{name === '' ? `${title.toLowerCase()} ${at + 1}` : name}</span>
          <span className="figures min-w-0 truncate text-ink-3" title={type}>
            {indexed && `${texts.indexed} `}
            {type}
          </span>
        </dd>
      ))}
    </dl>
  )
}
