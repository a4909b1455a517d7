'use client'
import { useState } from 'react'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { type Column, Table } from '@/app/_ui/display/table'
import { formatUtc } from '@/app/_ui/format'
import { foldId } from '@/bricks/kit/safe/spelling'
import type { JobRounds } from '@/engine/core'
import type { FieldControl } from '../actions/values-dialog'
import { roundTexts as texts } from './texts'

type Round = JobRounds['rounds'][number]

const MODES = (['start', 'continue'] as const).map((value) => ({ value, label: texts.modes[value] }))

const COLUMNS: Column<Round>[] = [
  { id: 'round', head: texts.columns.round, cell: ({ name }) => <bdi className="wrap-anywhere">{name}</bdi> },
  { id: 'date', head: texts.columns.date, wideOnly: true, cell: ({ atMs }) => formatUtc(atMs) },
  { id: 'paid', head: texts.columns.paid, cell: ({ paid }) => texts.sum(paid) },
  { id: 'unpaid', head: texts.columns.unpaid, cell: ({ unpaid }) => texts.sum(unpaid) },
]

/** Asks whether to start a round or to continue one, and lists the earlier rounds of the jobs that this field names. */
export function RoundField({ jobs, text, error, onChange }: FieldControl & { jobs: readonly JobRounds[] }) {
  const names = [...new Set(jobs.flatMap(({ rounds }) => rounds.map(({ name }) => name)))]
  const existing = names.find((name) => name === foldId(text, false))
  const [mode, setMode] = useState<'start' | 'continue'>(existing === text ? 'continue' : 'start')
  return (
    <>
      {names.length > 0 && (
        <Segmented
          label={texts.mode}
          className="mb-1"
          value={mode}
          options={MODES}
          onValueChange={(next) => {
            setMode(next)
            onChange(next === 'continue' ? (names[0] ?? '') : '')
          }}
        />
      )}
      {mode === 'start' ? (
        <Field label={texts.newName} help={texts.newNameHelp} warning={existing && texts.exists(existing)} error={error}>
          <TextInput autoFocus placeholder={texts.placeholder} value={text} onChange={({ target }) => onChange(target.value)} />
        </Field>
      ) : (
        <Field label={texts.continued} help={texts.continuedHelp} error={error}>
          <Select value={text} options={names.map((name) => ({ value: name, label: name }))} onValueChange={onChange} />
        </Field>
      )}
      {jobs.map((job) => (
        <EarlierRounds key={job.job} job={job} showsJob={jobs.length > 1} />
      ))}
    </>
  )
}

function EarlierRounds({ job: { job, rounds, unnamedCount }, showsJob }: { job: JobRounds; showsJob: boolean }) {
  const title = showsJob ? `${texts.earlier}: ${job}` : texts.earlier
  return (
    <>
      {rounds.length > 0 && (
        <section className="mb-2">
          <h3 className="mb-1 font-strong text-xs">{title}</h3>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls. */}
          <div tabIndex={0} className="max-h-56 overflow-y-auto rounded-3 border border-line">
            <Table caption={title} columns={COLUMNS} rows={rounds} rowKey={({ name }) => name} />
          </div>
        </section>
      )}
      {unnamedCount > 0 && <p className="mb-2 text-ink-2 text-xs">{texts.unnamed(unnamedCount)}</p>}
    </>
  )
}
