import { useState } from 'react'
import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { Run, RunSource } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { formatNumber } from '@/app/_ui/format-number'
import { hasProblem, stateOfSources } from './source-rows'
import { Step } from './step'
import { type Strand, Strands } from './strands'
import { pictureTexts } from './texts'

const texts = pictureTexts.sources
const MAX_ROWS = 7
const STRANDS: Record<RunSource['state'], Strand> = { ok: 'plain', failed: 'cut', disputed: 'cut', closed: 'idle', waiting: 'idle' }

interface Props {
  sources: readonly RunSource[]
  chains: NamedChains
  brickNames: Run['brickNames']
}

/** Each source with its value, or the word for why it gave none. */
export function SourcesStep({ sources, chains, brickNames = {} }: Props) {
  const [showsAll, setShowsAll] = useState(false)
  const isLong = sources.length > MAX_ROWS
  const shown = showsAll ? sources : sources.slice(0, MAX_ROWS)
  const names = new Map(Object.entries(brickNames))
  const usableCount = sources.filter(({ state }) => state === 'ok').length
  /** Two bricks may request the same host. */
  const brickOf = ({ node, name }: RunSource) =>
    names.get(node) ?? (sources.some((other) => other.name === name && other.node !== node) ? node : undefined)
  /** The values of a brick’s sources get the same decimals, so that they line up. */
  const amountsOf = ({ node }: RunSource) => shown.flatMap((other) => (other.node === node ? (other.amount ?? []) : []))
  return (
    <Step
      title={texts.title(sources.length)}
      summary={texts.summary(usableCount, sources.length)}
      progress={{ state: stateOfSources(sources) }}
      className="xl:mr-10 xl:flex-[22]"
    >
      {/* The space above equals the caption below, which keeps the list on the picture’s axis. */}
      <div className={cx('relative', isLong ? 'xl:mt-12' : 'xl:mt-6')}>
        <ul className="grid auto-rows-fr">
          {shown.map((source) => (
            <Source
              key={`${source.node} ${source.entry}`}
              source={source}
              name={withChainNames(source.name, chains)}
              brick={brickOf(source)}
              among={amountsOf(source)}
            />
          ))}
        </ul>
        <Strands side="right" rows={shown.map(({ state }) => STRANDS[state])} className="w-10" />
      </div>
      <div className={cx('px-1 text-2xs text-ink-3', isLong ? 'xl:h-12' : 'xl:h-6')}>
        {isLong && (
          <button
            type="button"
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
            className="block min-h-6 cursor-pointer rounded-1 font-medium text-accent text-xs hover:underline"
          >
            {showsAll ? texts.showFewer : texts.showAll(sources.length)}
          </button>
        )}
        <p className="pt-1">{texts.unsigned}</p>
      </div>
    </Step>
  )
}

function Source({ source, name, brick, among }: { source: RunSource; name: string; brick: string | undefined; among: string[] }) {
  const { state, amount } = source
  const isBad = hasProblem(source)
  const stateText = state === 'failed' && amount !== null ? texts.leftOut : texts.states[state]
  const showsState = state !== 'ok' || amount === null
  return (
    <li
      className={cx(
        'my-0.5 flex min-h-9 min-w-0 flex-wrap content-center items-baseline justify-between gap-x-3 rounded-2 border px-3 py-1 text-xs',
        isBad ? 'border-transparent bg-bad-soft' : 'border-line-strong bg-raised',
      )}
    >
      <span title={name} className="min-w-0 truncate font-medium">
        {name} {brick !== undefined && <span className="font-normal text-ink-3">{brick}</span>}
      </span>
      <span className={cx('flex min-w-0 items-baseline gap-2', isBad ? 'text-bad' : 'text-ink-2')}>
        <span className={showsState ? 'whitespace-nowrap' : 'sr-only'}>{stateText}</span>
        {amount !== null && (
          <span title={amount} className="figures truncate">
            {formatNumber(amount, { among })}
          </span>
        )}
      </span>
    </li>
  )
}
