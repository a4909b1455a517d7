'use client'
import { ChevronDown, ChevronUp, Plus, Trash2 } from 'lucide-react'
import { useRef, useState } from 'react'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '@/app/_ui/cx'
import { chainName } from '@/bricks/kit/chains/chain-names'
import { describeSelection } from '@/bricks/kit/confirmed/describe'
import { confirmedSchema } from '@/bricks/kit/confirmed/schema'
import { isChainEntry, isRateEntry, RATE_GROUP } from '@/bricks/kit/sources/entry-traits'
import { MAX_NAME_LENGTH, MAX_SOURCES } from '@/bricks/kit/sources/limits'
import { noteKeyOf } from '@/bricks/kit/sources/note-key'
import { type Json, valueAt } from '@/engine/core'
import { placeProposedRange } from '@/engine/workflow/source'
import { useFormEnvironment } from '../../inspector/form-environment'
import { Problems } from '../../inspector/problems'
import { nameOf, textOf } from '../../inspector/widgets/widget'
import { editorTexts } from '../../texts'
import { EntrySettings, type ListProps } from './entry-settings'
import { readNote } from './notes'
import { describeOrigin, describeReading, hasPriceKind, readPriceEntry } from './price-entry'
import { sourceListTexts as texts } from './texts'

/** The list of a Sources brick. It reads the entries as they are stored, so that an invalid one can be corrected or removed. */
export function SourcesWidget(props: ListProps) {
  const { field, value, onChange, onChangeSettings, onConfirmSource } = props
  const { diagnostics } = useFormEnvironment()
  const entries = Array.isArray(value) ? value : []
  const [opened, setOpened] = useState<number>()
  const list = useRef<HTMLUListElement>(null)
  function remove(at: number) {
    const others = entries.toSpliced(at, 1)
    if (onChangeSettings) onChangeSettings({ [field.name]: others }, (graph) => placeProposedRange(graph, props.node.id))
    else onChange(others)
    setOpened(undefined)
    list.current?.focus()
  }
  return (
    <div className="mb-3 flex flex-col gap-1.5">
      <h3 className="font-medium text-ink-2 text-xs">{nameOf(field)}</h3>
      <ul ref={list} tabIndex={-1} aria-label={nameOf(field)} className="flex flex-col gap-1.5 outline-none">
        {entries.map((entry, at) => (
          <Entry
            // biome-ignore lint/suspicious/noArrayIndexKey: an entry’s name changes while it is typed
            key={at}
            list={props}
            entry={entry}
            at={at}
            isOpen={opened === at}
            onToggle={() => setOpened(opened === at ? undefined : at)}
            onRemove={() => remove(at)}
          />
        ))}
      </ul>
      {onConfirmSource && entries.length < MAX_SOURCES && (
        <Button
          size="sm"
          aria-haspopup="dialog"
          className="self-start"
          icon={<Plus size={13} aria-hidden="true" />}
          onClick={() => onConfirmSource({ entry: entries.length })}
        >
          {texts.add}
        </Button>
      )}
      {props.step !== undefined && <p className="text-2xs text-accent">{props.step}</p>}
      <Problems diagnostics={diagnostics.filter(({ path }) => path === field.name)} />
    </div>
  )
}

interface EntryProps {
  list: ListProps
  entry: Json
  at: number
  isOpen: boolean
  onToggle: () => void
  onRemove: () => void
}

function Entry({ list, entry, at, isOpen, onToggle, onRemove }: EntryProps) {
  const { field, onChange, onConfirmSource } = list
  const { diagnostics, seen } = useFormEnvironment()
  const name = textOf(valueAt(entry, ['name']))
  const label = name.trim() || texts.unnamed(at + 1)
  const price = readPriceEntry(entry)?.entry
  const contract = price && isChainEntry(price) ? price.contract : undefined
  const query = useQuery(routes.listChains, {}, { enabled: contract !== undefined })
  const nameOfChain = (id: string) => (query.state === 'ready' && query.data.chains.find((chain) => chain.id === id)?.name) || chainName(id)
  const origin = price ? describeOrigin(price, nameOfChain) : textOf(valueAt(entry, ['request', 'url']))
  const confirmed = confirmedSchema.safeParse(valueAt(entry, ['confirmed'])).data
  const selection = confirmed && describeSelection(confirmed)
  const reading = price ? describeReading(price) : selection && valueAt(entry, ['invert']) === true ? `1 / ${selection}` : selection
  const noted = (price && isRateEntry(price) && seen.notes?.[noteKeyOf({ id: label, group: RATE_GROUP })]) || seen.notes?.[label]
  const note = typeof noted === 'string' ? readNote(noted) : undefined
  const isRefused = note?.isRefused && !hasPriceKind(entry)
  const own = `${field.name}.${at}.`
  const problems = diagnostics
    .filter(({ path }) => `${path}.`.startsWith(own))
    .map((one) => ({ ...one, message: one.message.replace(`${label}: `, '').replace(`“${own}`, '“') }))
  const Chevron = isOpen ? ChevronUp : ChevronDown
  const { compare, change } = editorTexts.inspector.source
  return (
    <li aria-label={label} className="rounded-2 border border-line p-2 text-xs">
      <div className="flex items-center gap-1">
        <TextInput
          aria-label={texts.name(at + 1)}
          maxLength={MAX_NAME_LENGTH}
          value={name}
          onChange={(event) => onChange(event.target.value, [at, 'name'])}
        />
        <IconButton size="sm" label={texts.remove(label)} icon={<Trash2 size={13} aria-hidden="true" />} onClick={onRemove} />
      </div>
      <p title={contract ?? origin} className="figures mt-1.5 truncate text-2xs text-ink-3">
        {origin}
      </p>
      <p className="flex justify-between gap-3">
        <span className="min-w-0 text-ink-2 wrap-anywhere">{reading}</span>
        {note && <span className={cx('max-w-36 shrink-0 truncate', note.hasFailed ? 'text-bad' : 'figures')}>{note.text}</span>}
      </p>
      <div className="mt-1.5 flex flex-wrap gap-1">
        {/* An exchange’s market has nothing to confirm. */}
        {onConfirmSource && price?.kind !== 'market' && (
          <Button size="sm" aria-haspopup="dialog" onClick={() => onConfirmSource({ entry: at, ...(isRefused && { refused: true }) })}>
            {isRefused ? compare : change}
          </Button>
        )}
        <Button size="sm" variant="ghost" aria-expanded={isOpen} icon={<Chevron size={13} aria-hidden="true" />} onClick={onToggle}>
          {hasPriceKind(entry) ? texts.priceSettings : texts.settings}
        </Button>
      </div>
      {isOpen && <EntrySettings list={list} entry={entry} at={at} problems={problems} />}
      <Problems diagnostics={problems} />
    </li>
  )
}
