'use client'
import { type BrickLayout, SIZE } from '@/app/_graph/brick-layout'
import { markTexts } from '@/app/_graph/marks/texts'
import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import { countQuorum, planWorkers } from '@/app/_graph/marks/workers'
import { cx } from '@/app/_ui/cx'
import type { BrickRow } from '@/bricks/kit'
import { chainName } from '@/bricks/kit/chains/chain-names'
import { type Graph, quorumOf } from '@/engine/core'
import { marksOf, outlierNote, wasJudged } from '../../dry-run/view'
import { noteIn, readNote } from '../../source/list/notes'
import { useEditor } from '../../state/context'
import { cardTexts } from '../../texts/cards'
import { same } from '../../versions/same'
import { NextRow } from './next-row'

const CHAIN_ID = /^(eip155|polkadot):\w+$/

/** The rows below a brick’s ports. An agree brick shows its committee first. */
export function BrickBody({ brickLayout, id }: { brickLayout: BrickLayout; id: string }) {
  if (brickLayout.bodyRows === 0) return null
  const agree = brickLayout.kind === 'agree'
  return (
    <div className="border-line border-t px-3 py-1" style={{ height: 2 * SIZE.pad + brickLayout.bodyRows * SIZE.row }}>
      {agree && <Committee id={id} isUnverified={brickLayout.isUnverified} />}
      {brickLayout.nextDue ? (
        <NextRow id={id} nextDue={brickLayout.nextDue} />
      ) : (
        brickLayout.rows.map(({ label, value, note }, at) =>
          note !== undefined ? (
            // biome-ignore lint/suspicious/noArrayIndexKey: two sources may have the same name while one is renamed
            <NotedRow key={at} id={id} label={label} value={value} note={note} />
          ) : (
            // biome-ignore lint/suspicious/noArrayIndexKey: two parameters of a custom brick may have the same label
            <div key={at} className="flex h-[21px] items-center justify-between gap-3 text-2xs">
              <span className="shrink-0 text-ink-2">{label}</span>
              <span className="figures min-w-0 truncate text-ink-3">
                {brickLayout.isCustom && CHAIN_ID.test(value) ? chainName(value) : value}
              </span>
            </div>
          ),
        )
      )}
    </div>
  )
}

/** A row that shows what the last dry run noted, such as a source’s value or failure, until the brick’s settings change. */
function NotedRow({ id, label, value, note }: BrickRow & { id: string; note: string }) {
  const noted = useEditor(({ dry: { run, seenBy }, history }) => {
    const configIn = ({ nodes }: Graph) => nodes.find((node) => node.id === id)?.config
    return run.state === 'done' && same(configIn(run.graph), configIn(history.present)) ? noteIn(run.result, id, note, seenBy) : undefined
  })
  const result = noted === undefined ? undefined : readNote(noted)
  return (
    <div title={`${label}: ${result?.text ?? value}`} className="flex h-[21px] items-center justify-between gap-3 text-2xs">
      <span className="min-w-0 truncate text-ink-2">{label}</span>
      <span className={cx('max-w-28 shrink-0 truncate', result?.hasFailed ? 'text-bad' : 'figures', !result && 'text-ink-3')}>
        {result?.text ?? value}
      </span>
    </div>
  )
}

/** The committee and its quorum, as planned or with the dry run’s result. */
function Committee({ id, isUnverified }: { id: string } & Pick<BrickLayout, 'isUnverified'>) {
  const n = useEditor((state) => state.dry.n)
  const run = useEditor((state) => state.dry.run)
  // A brick that was added since the run, or left out of it, has had no vote.
  const tookPart = run.state === 'done' && run.compiled.plan.steps.some((step) => step.id === id)
  const hasResult = tookPart && wasJudged(run.result) && (run.result.judgements[id] || run.result.observations.length > 0)
  const { q, f } = hasResult ? run.result.committee : quorumOf(n)
  const marks = hasResult ? marksOf(run.result) : planWorkers(n, q)
  const { agree } = countQuorum(marks, q)
  const answered = isUnverified && (hasResult ? cardTexts.answered(agree, q) : cardTexts.mustAnswer(q))
  return (
    <div className="flex h-[42px] flex-col justify-center">
      <WorkerSquares
        workers={marks}
        q={q}
        size="fill"
        label={answered ?? (hasResult ? cardTexts.agreeOf(agree, marks.length, q) : cardTexts.neededOf(q, n))}
        className="[&_li]:h-3"
      />
      <div className="mt-1 flex justify-between gap-2 whitespace-nowrap text-2xs leading-tight">
        <span className={hasResult ? (agree >= q ? 'text-ok' : 'text-bad') : 'text-ink-2'}>
          {answered ?? (hasResult ? cardTexts.agree(agree, q) : markTexts.quorum.needed(q))}
        </span>
        <span className="text-ink-3">{(hasResult && outlierNote(run.result)) || markTexts.quorum.spare(f)}</span>
      </div>
    </div>
  )
}
