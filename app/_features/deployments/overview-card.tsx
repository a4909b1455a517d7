import type { ReactNode } from 'react'
import { formatShare } from '@/app/_format/format-share'
import type { DeploymentHealth, DeploymentStatistics } from '@/app/_schemas'
import { DayBars } from '@/app/_ui/display/day-bars'
import { formatSpan, formatUtc } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { chainName, formatGas, type LabelledChains } from './gas-amount'
import { statisticsTexts as texts } from './statistics-texts'
import { WriteAge } from './write-age'

type Days = DeploymentStatistics['days']

const dateOf = (startMs: number) => formatUtc(startMs).slice(0, 10)

/** The last write, uptime and gas per day, as far as there are any. */
export function OverviewCard({ health, days, chains }: { health: DeploymentHealth; days: Days; chains: LabelledChains }) {
  const hasWritten = health.lastWriteMs !== null
  const isMeasured = days.some(({ upMs, downMs }) => upMs + downMs > 0)
  if (!hasWritten && !isMeasured && paidChainsOf(days).length === 0) return null
  // The time before a missing write is overdue counts as uptime, which would credit a feed that has never worked.
  const awaitsFirstWrite = !hasWritten && health.heartbeatMs !== null
  const isScheduled = health.heartbeatMs !== null && health.state !== 'paused' && health.state !== 'closed'
  return (
    <Card>
      <dl className="grid gap-x-8 gap-y-4 sm:grid-cols-3 [&>:only-child]:col-span-full">
        {hasWritten && (
          <Figure title={texts.lastWrite.title} note={isScheduled ? texts.lastWrite.heartbeat : ''} value={<WriteAge health={health} />} />
        )}
        {isMeasured && !awaitsFirstWrite && <Uptime days={days} />}
        {isMeasured && awaitsFirstWrite && <Figure title={texts.uptime.title} value={<Muted>{texts.uptime.noWrite}</Muted>} />}
        <Gas days={days} chains={chains} />
      </dl>
    </Card>
  )
}

const paidChainsOf = (days: Days) =>
  [...new Set(days.flatMap(({ gasWei, feesPlanck }) => Object.keys({ ...gasWei, ...feesPlanck })))].sort()

function Figure({ title, value, note, children }: { title: string; value: ReactNode; note?: string; children?: ReactNode }) {
  return (
    <div className="min-w-0">
      <dt className="text-ink-3 text-xs">{title}</dt>
      <dd className="flex flex-col gap-1">
        <div className="figures text-sm">{value}</div>
        {children}
        {note && <p className="text-2xs text-ink-3">{note}</p>}
      </dd>
    </div>
  )
}

/** The uptime of 30 days with one bar per day, as an entry of a `<dl>`. */
export function Uptime({ days }: { days: readonly Pick<Days[number], 'startMs' | 'upMs' | 'downMs' | 'degradedMs'>[] }) {
  const sectionTexts = texts.uptime
  const upMs = days.reduce((sum, day) => sum + day.upMs, 0)
  const totalMs = days.reduce((sum, day) => sum + day.downMs, upMs)
  if (totalMs === 0)
    return <Figure title={sectionTexts.title} value={<Muted>{sectionTexts.unmeasured}</Muted>} note={sectionTexts.firstSample} />
  const bars = days.map(({ startMs, upMs: up, downMs: down, degradedMs }) => {
    if (up + down === 0) return { title: sectionTexts.noData(dateOf(startMs)), share: null, fill: '' }
    const fill = down === 0 ? 'bg-ok-fill' : up / (up + down) >= 0.95 ? 'bg-warn-fill' : 'bg-bad-fill'
    // The height encodes the same state as the colour, for colour-blind users.
    const share = down === 0 ? 1 : 0.25 + (0.5 * up) / (up + down)
    const title = sectionTexts.day(dateOf(startMs), formatShare(up, up + down), formatSpan(down))
    return { title: degradedMs ? `${title}, ${sectionTexts.degraded(formatSpan(degradedMs))}` : title, share, fill }
  })
  const degradedMs = days.reduce((sum, day) => sum + (day.degradedMs ?? 0), 0)
  const value = (
    <>
      {formatShare(upMs, totalMs)} {degradedMs > 0 && <Muted>{sectionTexts.degraded(formatSpan(degradedMs))}</Muted>}
    </>
  )
  return (
    <Figure title={sectionTexts.title} value={value} note={sectionTexts.method(formatSpan(totalMs))}>
      <DayBars label={sectionTexts.title} bars={bars} />
    </Figure>
  )
}

function Gas({ days, chains }: { days: Days; chains: LabelledChains }) {
  const sectionTexts = texts.gas
  const paidChains = paidChainsOf(days)
  return paidChains.map((chain) => {
    const amounts = days.map(({ startMs, gasWei, feesPlanck }) => ({ startMs, wei: BigInt(gasWei[chain] ?? feesPlanck?.[chain] ?? 0) }))
    const highest = Math.max(...amounts.map(({ wei }) => Number(wei)))
    const total = amounts.reduce((sum, { wei }) => sum + wei, 0n)
    const format = (wei: bigint) => formatGas(wei, chain, chains)
    const name = chainName(chain, chains)
    const gasTitle = paidChains.length > 1 ? sectionTexts.on(name) : sectionTexts.title
    const title = traitsOf(chain).hasGas ? gasTitle : sectionTexts.feesOn(name)
    const bars = amounts.map(({ startMs, wei }) => ({
      title: `${dateOf(startMs)}: ${format(wei)}`,
      share: wei === 0n ? null : Number(wei) / highest,
      fill: 'bg-accent',
    }))
    const today = (
      <>
        {format(amounts.at(-1)?.wei ?? 0n)} <Muted>{sectionTexts.today}</Muted>
      </>
    )
    return (
      <Figure key={chain} title={title} value={today} note={sectionTexts.total(format(total))}>
        <DayBars label={title} bars={bars} />
      </Figure>
    )
  })
}

const Muted = ({ children }: { children: ReactNode }) => <span className="font-sans text-ink-3 text-xs">{children}</span>
