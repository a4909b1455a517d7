'use client'
import { useEffect, useState } from 'react'
import { callApi, routes, toProblem } from '@/app/_client/api'
import type { NewPayments } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { MonoId } from '@/app/_ui/display/mono'
import { type Column, Table } from '@/app/_ui/display/table'
import { ToneText } from '@/app/_ui/display/tone-text'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { newPaymentTexts } from '@/engine/analysis/consequences'
import { type BundleContent, graphOfBundle } from '@/engine/core'

const texts = {
  ...newPaymentTexts,
  title: 'Newly paid rows',
  loading: 'A filter changes. Finding the rows that it newly pays…',
  retry: 'Check again',
}

const COLUMNS: Column<NewPayments['rows'][number]>[] = [
  { id: 'id', head: 'Id', className: 'min-w-20', cell: ({ id }) => id },
  {
    id: 'to',
    head: 'Recipient',
    className: 'whitespace-nowrap',
    cell: ({ recipients }) => recipients.map((to) => <MonoId key={to} id={to} />),
  },
  // A token without a symbol is named by its address, so an amount must be able to wrap.
  { id: 'amount', head: 'Amount', numeric: true, cell: ({ amount }) => <span className="whitespace-normal">{amount}</span> },
]

type Answer = { lists: NewPayments[] } | { problem: string }

/** Requests the rows, and again when a version changes. `answer` is undefined meanwhile. */
function useNewPayments(was: BundleContent, now: BundleContent) {
  const [answer, setAnswer] = useState<Answer>()
  const [attempt, setAttempt] = useState(0)
  const key = JSON.stringify({ body: { graph: graphOfBundle(now, 'Next'), runningGraph: graphOfBundle(was, 'Running') }, attempt })
  useEffect(() => {
    const stop = new AbortController()
    const finish = (result: Answer) => stop.signal.aborted || setAnswer(result)
    setAnswer(undefined)
    callApi(routes.findNewPayments, { body: JSON.parse(key).body }, { signal: stop.signal }).then(finish, (error: unknown) =>
      finish({ problem: toProblem(error).detail }),
    )
    return () => stop.abort()
  }, [key])
  return { answer, retry: () => setAttempt((count) => count + 1) }
}

/** Lists the unpaid rows that an upgrade’s changed filters add to its pay lists. */
export function NewPaymentsSection({ was, now }: Record<'was' | 'now', BundleContent>) {
  const { answer, retry } = useNewPayments(was, now)
  const retryButton = answer && (
    <Button size="sm" variant="ghost" onClick={retry}>
      {texts.retry}
    </Button>
  )
  return (
    <SheetSection title={texts.title} hint={retryButton}>
      <div aria-live="polite" className="flex flex-col gap-2 text-xs [overflow-wrap:anywhere]">
        {!answer && <ToneText tone="run">{texts.loading}</ToneText>}
        {answer && 'problem' in answer && <ToneText tone="warn">{`${texts.unknown(answer.problem)} ${texts.checkByHand}`}</ToneText>}
        {answer && 'lists' in answer && answer.lists.map((list) => <ListRows key={list.node} list={list} />)}
      </div>
    </SheetSection>
  )
}

function ListRows({ list }: { list: NewPayments }) {
  const { problem, caveat, count, rows } = list
  const hasNone = problem === undefined && count === 0
  return (
    <>
      <ToneText tone={hasNone ? 'ok' : 'warn'} className="font-medium">
        {texts.summary(list)}
      </ToneText>
      {problem !== undefined && <p className="text-ink-2">{texts.checkByHand}</p>}
      {caveat !== undefined && <p className="text-ink-2">{caveat}</p>}
      {rows.length > 0 && (
        <div className="max-h-72 overflow-y-auto rounded-3 border border-line">
          <Table caption={list.jobName} columns={COLUMNS} rows={rows} rowKey={({ id }) => id} />
        </div>
      )}
      {count > rows.length && <p className="text-ink-2">{texts.more(count - rows.length)}</p>}
    </>
  )
}
