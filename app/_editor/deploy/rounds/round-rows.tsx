'use client'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Badge } from '@/app/_ui/display/badge'
import { type Column, Table } from '@/app/_ui/display/table'
import type { RoundReading } from '@/engine/core'
import { roundTexts as texts } from './texts'

type Row = RoundReading['rows'][number]

const FIRST_ROWS = 100
const TONES = { unpaid: 'neutral', held: 'bad', changed: 'bad', paid: 'ok', marked_done: 'ok' } as const

const isHeld = ({ state }: Row): boolean => state === 'held' || state === 'changed'

function Recipient({ row }: { row: Row }) {
  const reason = row.reason ?? (row.state === 'changed' ? texts.changed : undefined)
  return (
    <div className="wrap-anywhere whitespace-normal py-1">
      <span className="figures text-xs">{row.recipient}</span>
      {isHeld(row) && <p className="text-bad text-xs">{reason}</p>}
    </div>
  )
}

const COLUMNS: Column<Row>[] = [
  { id: 'position', head: texts.rowColumns.position, numeric: true, wideOnly: true, cell: ({ position }) => position },
  { id: 'recipient', head: texts.rowColumns.recipient, cell: (row) => <Recipient row={row} /> },
  { id: 'amount', head: texts.rowColumns.amount, numeric: true, cell: ({ amount }) => amount },
  { id: 'state', head: texts.rowColumns.state, cell: ({ state }) => <Badge tone={TONES[state]}>{texts.states[state]}</Badge> },
]

/** A round’s total and its rows, with those that cannot be paid first. */
export function RoundRows({ reading, job }: { reading: RoundReading; job: string | undefined }) {
  const { rows, unpaid } = reading
  const [showsAll, setShowsAll] = useState(false)
  const held = rows.filter(isHeld)
  const sorted = [...held, ...rows.filter((row) => !isHeld(row))]
  return (
    <section className="flex flex-col gap-2">
      <div className="wrap-anywhere rounded-3 bg-hover px-4 py-3">
        <h3 className="text-ink-2 text-sm">{job === undefined ? texts.heading(reading) : `${job}: ${texts.heading(reading)}`}</h3>
        <p className="font-strong text-lg">{texts.toPay(unpaid)}</p>
        <p className="text-ink-2 text-xs">{texts.leftOut(rows.length - held.length - unpaid.count, held.length)}</p>
      </div>
      {rows.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls.
        <div tabIndex={0} className="max-h-[40dvh] overflow-y-auto rounded-3 border border-line">
          <Table
            caption={texts.rows}
            columns={COLUMNS}
            rows={showsAll ? sorted : sorted.slice(0, FIRST_ROWS)}
            rowKey={({ position }) => String(position)}
          />
          {!showsAll && rows.length > FIRST_ROWS && (
            <Button size="sm" variant="ghost" className="m-2" onClick={() => setShowsAll(true)}>
              {texts.showAll(rows.length)}
            </Button>
          )}
        </div>
      )}
    </section>
  )
}
