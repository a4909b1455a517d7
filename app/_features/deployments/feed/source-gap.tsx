import type { SourceLine } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatNumber } from '@/app/_ui/format-number'
import { deploymentTexts } from '../texts'

const texts = deploymentTexts.value
const MIN_PERCENT = 0.01

interface Props {
  sources: SourceLine
  /** The feed’s newest value, if one is known. */
  written: string | undefined
  /** False if the chain does not respond, so that `written` is only the last known write. */
  isChainRead: boolean
  /** The percentage above which the gap is highlighted. Without it, it never is. */
  warnAbove: number | undefined
}

/** The newest value of a feed’s sources, its distance from the chain’s value, and its age. */
export function SourceGap({ sources: { values, isAveraged }, written, isChainRead, warnAbove }: Props) {
  const newest = values.findLast(({ amount }) => amount !== null)
  if (!newest?.amount) return null
  const amount = formatNumber(newest.amount, { among: written === undefined ? [] : [written] })
  const difference = Number(newest.amount) - Number(written ?? newest.amount)
  const percent = difference === 0 ? 0 : Math.abs(difference / Number(written)) * 100
  const reference = isChainRead ? texts.theChain : texts.theLastWrite
  const gap = difference === 0 ? texts.same(reference) : texts.apart(formatPercent(percent), difference > 0, reference)
  return (
    <div>
      <p className={cx('wrap-anywhere', warnAbove !== undefined && percent > warnAbove ? 'font-medium text-warn' : 'text-ink-2')}>
        {texts.sources(isAveraged)}: {written === undefined ? amount : `${amount}, ${gap}`}
      </p>
      <p className="mt-0.5 text-ink-3">
        {texts.read} <TimeAgo atMs={newest.atMs} />
        {newest !== values.at(-1) && texts.noneSince}
      </p>
    </div>
  )
}

/** A distance from zero has no percentage. */
function formatPercent(percent: number): string {
  if (!Number.isFinite(percent)) return ''
  if (percent < MIN_PERCENT) return texts.lessThan(MIN_PERCENT)
  return `${percent.toLocaleString('en-US', { maximumFractionDigits: percent < 1 ? 2 : 1 })}\u00a0%`
}
