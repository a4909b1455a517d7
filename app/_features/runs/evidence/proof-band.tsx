import { Check, Info, Minus, RotateCcw, Shield, ShieldAlert, ShieldCheck, TriangleAlert, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import type { Tone } from '@/app/_ui/display/badge'
import { shortenId } from '@/app/_ui/format'
import { Fold } from '@/app/_ui/layout/fold'
import { runTexts } from '../texts'
import type { EvidenceLine } from './check-evidence'
import type { RunChecks } from './member-checks'
import { Signers } from './signers'
import type { Verified } from './use-verified'
import { verdictOf } from './verdict'

const texts = runTexts.verified
/** The most important checks. The others are shown on request, or if one of them has failed. */
const PRIMARY_CHECKS: readonly EvidenceLine['id'][] = ['bundle', 'owner', 'attestations', 'reports', 'unsigned']

const CHECK_GRID = 'grid grid-cols-1 gap-x-8 sm:grid-cols-2 xl:grid-cols-4'
const NO_VERDICT = { Icon: Shield, colour: 'bg-hover text-ink-3' }
const SEALS: Partial<Record<Tone, typeof NO_VERDICT>> = {
  ok: { Icon: ShieldCheck, colour: 'bg-ok-soft text-ok' },
  warn: { Icon: ShieldAlert, colour: 'bg-warn-soft text-warn' },
  bad: { Icon: ShieldAlert, colour: 'bg-bad-soft text-bad' },
}

/** What this browser has verified of a run: the verdict, the signatures, and the results of replaying its evidence. */
export function ProofBand({ verified, checks }: { verified: Verified; checks: RunChecks | undefined }) {
  const { text, tone } = verdictOf(verified, checks)
  const { Icon, colour } = SEALS[tone] ?? NO_VERDICT
  return (
    <section id="proof" aria-label={texts.label} className="flex scroll-mt-16 flex-col gap-3 border-line border-t p-4 xl:px-6">
      <header className="flex flex-wrap items-center gap-3">
        <span className={cx('grid size-9 shrink-0 place-items-center rounded-3', colour)}>
          <Icon size={20} aria-hidden="true" />
        </span>
        <div className="min-w-0 flex-1 basis-56">
          <h2 className={cx('font-strong text-md', tone === 'bad' && 'text-bad')}>{text}</h2>
          <p className="flex flex-wrap gap-x-4 text-ink-2 text-xs">
            <SignatureCount checks={checks} />
            {verified.state === 'done' && !verified.verdict.notReplayed && (
              <span className="text-ink-3">{texts.took(verified.verdict.tookMs)}</span>
            )}
          </p>
        </div>
        {'again' in verified && (
          <Button size="sm" icon={<RotateCcw size={13} aria-hidden="true" />} onClick={verified.again}>
            {runTexts.verifyAgain}
          </Button>
        )}
      </header>
      <Body verified={verified} />
    </section>
  )
}

function SignatureCount({ checks }: { checks: RunChecks | undefined }) {
  if (!checks || checks.valid + checks.invalid === 0) return null
  const { valid, invalid } = checks
  return (
    <span role="status" className={invalid > 0 ? 'font-medium text-bad' : undefined}>
      {invalid > 0 ? runTexts.committee.invalid(invalid) : runTexts.committee.verified(valid)}
    </span>
  )
}

function Body({ verified }: { verified: Verified }) {
  if (verified.state === 'later') return <p className="text-ink-3 text-xs">{texts.later}</p>
  if (verified.state === 'offered')
    return (
      <div className="text-xs">
        <p className="text-ink-2">{texts.large}</p>
        <Button size="sm" className="mt-2" onClick={verified.start}>
          {texts.start}
        </Button>
      </div>
    )
  if (verified.state === 'checking') return <p className="text-ink-3 text-xs">{texts.checking}</p>
  if (verified.state === 'failed')
    return (
      <div role="alert" className="text-xs">
        <p className="font-medium text-warn">{texts.failed}</p>
        <p className="mt-0.5 text-ink-2">
          {texts.failedText} {verified.problem.detail} {verified.problem.remedy}
        </p>
      </div>
    )
  const { lines, signers, notReplayed, warnings = [] } = verified.verdict
  const ok = lines.every((line) => line.ok)
  const first = PRIMARY_CHECKS.flatMap((id) => lines.find((line) => line.id === id) ?? [])
  const rest = lines.filter(({ id }) => !PRIMARY_CHECKS.includes(id))
  const failed = lines.filter((line) => !line.ok)
  return (
    <div role={ok ? 'status' : 'alert'}>
      <ul className={CHECK_GRID}>
        {[...first, ...failed.filter(({ id }) => !PRIMARY_CHECKS.includes(id))].map((line) => (
          <Line key={line.id} line={line} />
        ))}
        {PRIMARY_CHECKS.filter((id) => !ok && id in NOT_REACHED && !first.some((line) => line.id === id)).map((id) => (
          <IdleLine key={id}>{NOT_REACHED[id]}</IdleLine>
        ))}
      </ul>
      {ok &&
        (notReplayed ? [notReplayed, texts.onlySigned] : warnings).map((note) => (
          <p key={note} className="flex gap-2 py-1 text-ink-2 text-xs">
            <TriangleAlert size={14} role="img" aria-label={texts.warning} className="mt-px shrink-0 text-warn" />
            <span className="min-w-0 break-words">{note}</span>
          </p>
        ))}
      {ok && signers && <Signers signers={signers} />}
      {ok && rest.length > 0 && (
        <Fold isStatic title={texts.more(rest.length)}>
          <ul className={CHECK_GRID}>
            {rest.map((line) => (
              <Line key={line.id} line={line} />
            ))}
          </ul>
        </Fold>
      )}
    </div>
  )
}

const NOT_REACHED: Partial<Record<EvidenceLine['id'], string>> = texts.notReached

const NOTHING_TO_CHECK: Partial<Record<EvidenceLine['id'], string>> = texts.nothingToCheck

/** A check that was not reached, or had nothing to check. */
const IdleLine = ({ children }: { children: ReactNode }) => (
  <li className="flex gap-2 py-1 text-ink-3 text-xs">
    <Minus size={14} aria-hidden="true" className="mt-px shrink-0" />
    {children}
  </li>
)

const shortenHashes = (text: string) => text.replace(/0x[0-9a-f]{64}/g, (hash) => shortenId(hash, 8, 6))

/** What the evidence states without a signature. It gets no check mark, because nothing proves it. */
const UnsignedLine = ({ title, detail }: Pick<EvidenceLine, 'title' | 'detail'>) => (
  <li className="col-span-full flex gap-2 py-1 text-xs">
    <Info size={14} aria-hidden="true" className="mt-px shrink-0 text-ink-3" />
    <span className="min-w-0">
      {title}
      <span title={detail} className="block break-words text-2xs text-ink-3">
        {shortenHashes(detail)}
      </span>
    </span>
  </li>
)

function Line({ line: { id, title, detail, ok } }: { line: EvidenceLine }) {
  const hadNothingToCheck = ok && id in NOTHING_TO_CHECK && /^none(,|$)/.test(detail)
  if (hadNothingToCheck) return <IdleLine>{NOTHING_TO_CHECK[id]}</IdleLine>
  if (ok && id === 'unsigned') return <UnsignedLine title={title} detail={detail} />
  const StatusIcon = ok ? Check : X
  const isId = /^\S+$/.test(detail)
  const shortDetail = isId ? shortenId(detail, 8, 6) : shortenHashes(detail)
  return (
    <li className={cx('flex gap-2 py-1 text-xs', !ok && 'col-span-full')}>
      <StatusIcon size={14} aria-hidden="true" className={cx('mt-px shrink-0', ok ? 'text-ok' : 'text-bad')} />
      <span className={cx('min-w-0', !ok && 'text-bad')}>
        <span className={ok ? undefined : 'font-strong'}>
          {title}
          <span className="sr-only">: {ok ? texts.valid : texts.invalid}</span>
        </span>
        <span title={detail} className={cx('block break-words', ok ? 'text-2xs text-ink-3' : 'text-ink-2', ok && isId && 'figures')}>
          {ok ? shortDetail : detail}
        </span>
      </span>
    </li>
  )
}
