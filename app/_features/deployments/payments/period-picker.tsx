'use client'
import { useState } from 'react'
import type { StatementQuery } from '@/app/_schemas'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { paymentTexts } from './texts'

const texts = paymentTexts.period
const LISTED_MONTHS = 24
const LAST_DAY = '9999-12-31'
const monthNames = new Intl.DateTimeFormat('en', { month: 'long', year: 'numeric', timeZone: 'UTC' })

export type ChosenPeriod = Omit<StatementQuery, 'state'>

function recentMonths(now: Date) {
  return Array.from({ length: LISTED_MONTHS }, (_, back) => {
    const start = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - back))
    return { value: start.toISOString().slice(0, 7), label: monthNames.format(start) }
  })
}

/** Chooses all time, a recent month, or a first and a last day. */
export function PeriodPicker({ period, onChange }: { period: ChosenPeriod; onChange: (period: ChosenPeriod) => void }) {
  const [choice, setChoice] = useState('all')
  const options = [{ value: 'all', label: texts.all }, { value: 'days', label: texts.days }, ...recentMonths(new Date())]
  function choose(next: string) {
    setChoice(next)
    onChange(next === 'all' || next === 'days' ? {} : { month: next })
  }
  return (
    <>
      <div className="w-40">
        <Select label={texts.label} value={choice} onValueChange={choose} options={options} />
      </div>
      {choice === 'days' &&
        (['from', 'to'] as const).map((bound) => (
          <div key={bound} className="w-56">
            <TextInput
              type="date"
              max={LAST_DAY}
              aria-label={texts[bound]}
              icon={<span className="text-xs">{texts[bound]}</span>}
              value={period[bound] ?? ''}
              onChange={({ target }) => onChange({ ...period, [bound]: target.value || undefined })}
            />
          </div>
        ))}
    </>
  )
}
