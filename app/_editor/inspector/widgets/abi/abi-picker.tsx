'use client'
import { FileUp } from 'lucide-react'
import { useMemo, useRef, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextArea, TextInput } from '@/app/_ui/controls/text-input'
import { type AbiUse, Fault, textOfBytes } from '@/bricks/kit'
import { widgetTexts } from '../../../texts/widgets'
import { type AbiEntry, fitsUse, type ReadAbi, readAbi } from './read-abi'
import type { SampleContract } from './sample-target'
import { writeSignature } from './write-signature'

const texts = widgetTexts.abi
const MAX_FILE_MB = 100
const MAX_PROBLEMS = 4
/** A list with more entries gets a filter. */
const MAX_UNFILTERED = 8

/** What every picker of a signature needs. */
export interface PickProps {
  use: AbiUse
  /** The longest signature that the setting takes. */
  maxLength: number | undefined
  /** `sample` is the sample contract that the signature belongs to, unless it is from the user’s ABI. */
  onPick: (signature: string, sample?: SampleContract) => void
}

/** Picks a function or event from an ABI that is pasted or in a file. Until there is one, it offers those of `samples`. */
export function AbiPicker({ samples, ...pick }: PickProps & { samples: readonly SampleContract[] }) {
  const [text, setText] = useState('')
  const [file, setFile] = useState<{ name: string; abi: ReadAbi }>()
  const fileInput = useRef<HTMLInputElement>(null)
  const pasted = useMemo(() => readAbi(text), [text])
  const hasOwnAbi = file !== undefined || text !== ''

  async function open(chosen: File) {
    setFile({ name: chosen.name, abi: await readAbiFile(chosen) })
    setText('')
  }
  return (
    <div className="flex flex-col gap-2">
      <Field label={texts.paste} reserveError={false}>
        <TextArea
          mono
          rows={3}
          value={text}
          placeholder={'[{"type":"function", …}]'}
          onChange={(event) => {
            setText(event.target.value)
            setFile(undefined)
          }}
        />
      </Field>
      <div className="flex items-center gap-2">
        <input
          ref={fileInput}
          type="file"
          className="sr-only"
          tabIndex={-1}
          aria-label={texts.file}
          onChange={(event) => {
            const chosen = event.target.files?.[0]
            // This lets the user choose the same file again after rebuilding it.
            event.target.value = ''
            if (chosen) void open(chosen)
          }}
        />
        <Button size="sm" className="shrink-0" icon={<FileUp size={13} aria-hidden="true" />} onClick={() => fileInput.current?.click()}>
          {texts.file}
        </Button>
        <span className="min-w-0 break-words text-2xs text-ink-3">{file?.name ?? texts.fileKinds}</span>
      </div>
      {hasOwnAbi ? <Entries key={file?.name ?? text} abi={file?.abi ?? pasted} {...pick} /> : <Samples samples={samples} {...pick} />}
    </div>
  )
}

async function readAbiFile(file: File): Promise<ReadAbi> {
  if (file.size > MAX_FILE_MB * 1e6) return { contracts: [], problems: [texts.tooLarge(file.name, MAX_FILE_MB)] }
  try {
    return readAbi(textOfBytes(new Uint8Array(await file.arrayBuffer())))
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    return { contracts: [], problems: [`${message} ${remedy}`] }
  }
}

function Samples({ samples, use, maxLength, onPick }: PickProps & { samples: readonly SampleContract[] }) {
  const groups = samples
    .map((sample) => {
      const [contract] = readAbi(sample.abi.join('\n')).contracts
      return { sample, entries: contract?.entries.filter((entry) => fitsUse(entry, use)) ?? [] }
    })
    .filter(({ entries }) => entries.length > 0)
    // Short groups come first, so that the most contracts are in view without scrolling.
    .sort((a, b) => a.entries.length - b.entries.length)
  return (
    <div className="max-h-56 overflow-y-auto">
      {groups.map(({ sample, entries }) => (
        <section key={`${sample.chain} ${sample.address}`} aria-label={sample.name}>
          <h3 className="px-2 pt-1 text-2xs text-ink-3">{sample.name}</h3>
          <EntryList entries={entries} use={use} maxLength={maxLength} onPick={(signature) => onPick(signature, sample)} />
        </section>
      ))}
    </div>
  )
}

function Entries({ abi, use, maxLength, onPick }: PickProps & { abi: ReadAbi }) {
  const [chosen, setChosen] = useState<string>()
  const [filter, setFilter] = useState('')
  const { contracts } = abi
  const hasSeveral = contracts.length > 1
  const contract = hasSeveral ? contracts.find((_, index) => String(index) === chosen) : contracts[0]
  const problems = [...abi.problems, ...(contract?.problems ?? [])]
  const usable = contract?.entries.filter((entry) => fitsUse(entry, use)) ?? []
  const hasFilter = usable.length > MAX_UNFILTERED
  const matching = usable.filter(({ name }) => !hasFilter || name.toLowerCase().includes(filter.trim().toLowerCase()))
  return (
    <>
      {hasSeveral && (
        <Select
          label={texts.contract}
          placeholder={texts.chooseContract(contracts.length)}
          value={chosen}
          onValueChange={setChosen}
          options={contracts.map(({ name }, index) => ({ value: String(index), label: name || texts.unnamed(index + 1) }))}
        />
      )}
      <ul aria-live="polite" className="flex flex-col gap-1 break-words text-2xs text-bad">
        {[...new Set(problems)].slice(0, MAX_PROBLEMS).map((problem) => (
          <li key={problem}>{problem}</li>
        ))}
      </ul>
      {contract && usable.length === 0 && problems.length === 0 && <p className="text-2xs text-ink-3">{texts.none[use]}</p>}
      {hasFilter && (
        <TextInput aria-label={texts.filter} placeholder={texts.filter} value={filter} onChange={({ target }) => setFilter(target.value)} />
      )}
      <div className="max-h-56 overflow-y-auto">
        <EntryList entries={matching} use={use} maxLength={maxLength} onPick={onPick} />
      </div>
    </>
  )
}

function EntryList({ entries, use, maxLength, onPick }: PickProps & { entries: readonly AbiEntry[] }) {
  const bySignature = new Map(entries.map((entry) => [writeSignature(entry, use, maxLength), entry]))
  return (
    <ul>
      {[...bySignature].map(([signature, entry]) => (
        <li key={signature}>
          <button
            type="button"
            disabled={entry.anonymous}
            onClick={() => onPick(signature)}
            className="flex min-h-control w-full flex-col justify-center rounded-2 px-2 py-1 text-left enabled:hover:bg-hover"
          >
            <span className="font-medium text-xs">{entry.name}</span>
            {/* Overloads may differ only at their end, so a signature is never cut. */}
            <span className="figures max-w-full break-words text-2xs text-ink-3">{signature.slice(entry.name.length)}</span>
            {entry.anonymous && <span className="text-2xs text-warn">{texts.anonymous}</span>}
          </button>
        </li>
      ))}
    </ul>
  )
}
