'use client'
import { Check, ShieldCheck, X } from 'lucide-react'
import { useState } from 'react'
import { offline, ProblemError, readProblem, routePath, streams } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import type { PublicStatus } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { Card } from '@/app/_ui/layout/card'
import type { CheckLine } from './check-proof'
import { verifyTexts as texts } from './texts'
import type { StatusVerification } from './verify-status'

const TONES = { replayed: 'ok', signed: 'ok', notReplayed: 'warn', incomplete: 'warn', failed: 'bad' } as const

async function fetchEvidence(slug: string, run: string): Promise<unknown> {
  const response = await fetch(routePath(streams.statusEvidence.path, { slug, run })).catch((cause: unknown) =>
    Promise.reject(offline(cause)),
  )
  if (!response.ok) throw new ProblemError(readProblem(response, await response.text()))
  return response.json()
}

/** Identifies the values that a verification covers. */
const valuesOf = ({ feeds }: PublicStatus): string => feeds.map(({ value }) => `${value?.answer} ${value?.updatedAtMs}`).join()

/** The button that verifies the newest run in the browser, and its result. */
export function VerifyCard({ slug, status }: { slug: string; status: PublicStatus }) {
  const [result, setResult] = useState<StatusVerification & { values: string }>()
  const verify = useMutation(async () => {
    setResult(undefined)
    const { verifyStatus } = await import('./verify-status')
    setResult({ ...(await verifyStatus(status, (run) => fetchEvidence(slug, run))), values: valuesOf(status) })
  })
  const hasProof = status.feeds.some(({ proof }) => proof)
  return (
    <Card title={texts.title}>
      <p className="text-ink-2 text-xs">{hasProof ? texts.intro[status.evidence.state] : texts.nothingWritten}</p>
      {hasProof && (
        <Button
          variant="primary"
          className="mt-3"
          icon={<ShieldCheck size={14} aria-hidden="true" />}
          busy={verify.busy}
          onClick={() => verify.run()}
        >
          {texts.start}
        </Button>
      )}
      <div aria-live="polite" className="text-xs">
        {verify.problem && <p className="mt-3 text-bad">{texts.notLoaded}</p>}
        {result && <Result result={result} isOutdated={result.values !== valuesOf(status)} />}
      </div>
    </Card>
  )
}

function Result({ result: { verdict, feeds, replay, notChecked }, isOutdated }: { result: StatusVerification; isOutdated: boolean }) {
  return (
    <div className="mt-3 flex flex-col gap-2 border-line border-t pt-3">
      <Badge tone={isOutdated && verdict !== 'failed' ? 'neutral' : TONES[verdict]} className="self-start">
        {texts.verdicts[verdict]}
      </Badge>
      {isOutdated && <p className="text-warn">{texts.outdated}</p>}
      {feeds.map(({ name, lines }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two feeds may have the same name, and the list never reorders
        <div key={index}>
          <h3 className="wrap-anywhere font-medium">{name}</h3>
          {lines.map((line) => (
            <Line key={line.title} line={line} />
          ))}
        </div>
      ))}
      {replay && <Line line={replay} />}
      <div>
        <h3 className="font-medium">{texts.notChecked.title}</h3>
        <ul className="mt-1 flex list-disc flex-col gap-1 pl-4 text-ink-2">
          {[...new Set(notChecked)].map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </div>
    </div>
  )
}

function Line({ line: { title, ok, detail } }: { line: CheckLine }) {
  const Mark = ok ? Check : X
  return (
    <p className="flex gap-2 py-1">
      <Mark size={14} aria-hidden="true" className={cx('mt-px shrink-0', ok ? 'text-ok' : 'text-bad')} />
      <span className={cx('min-w-0', !ok && 'text-bad')}>
        {title}
        <span className="sr-only">: {ok ? texts.passed : texts.failed}</span>
        <span className="wrap-anywhere block text-2xs text-ink-3">{detail}</span>
      </span>
    </p>
  )
}
