'use client'
import { CircleAlert, CircleCheck, CircleDashed } from 'lucide-react'
import { useMemo } from 'react'
import { cx } from '@/app/_ui/cx'
import { rowOutcomesOf } from '../../canvas/nodes/row-outcomes'
import { staleReason } from '../../dry-run/stale-reason'
import { goToStep } from '../../show/step-names'
import { formatPortValue } from '../../show/values'
import { useEditor, useEditorStore } from '../../state/context'
import { instanceTexts } from './texts'

const texts = instanceTexts.results
const MARKS = { fault: [CircleAlert, 'text-bad'], skipped: [CircleDashed, 'text-ink-3'], ok: [CircleCheck, 'text-ok'] } as const

/** Lists how each row of an instance’s table did in the last dry run, failed rows first. Choosing one opens its bricks. */
export function RowResults({ node }: { node: string }) {
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const catalogue = useEditor((state) => state.catalogue)
  const views = useEditor((state) => state.compiled.result.nodes)
  const isStale = useEditor(({ history }) => run.state === 'done' && staleReason(run.graph, history.present, node) !== undefined)
  const rows = useMemo(() => run.state === 'done' && rowOutcomesOf(run, catalogue, node, seenBy), [run, catalogue, node, seenBy])
  if (!rows) return null
  const failed = rows.filter(({ state }) => state === 'fault')
  return (
    <section className="mb-3 text-xs">
      <h3 className="mb-1 flex justify-between gap-2 font-medium text-ink-2">
        {texts.title}
        <span className="font-normal text-2xs text-ink-3">{isStale ? texts.stale : failed.length > 0 && texts.failed(failed.length)}</span>
      </h3>
      <ul aria-label={texts.title} className="relative max-h-44 overflow-y-auto rounded-2 border border-line">
        {[...failed, ...rows.filter(({ state }) => state !== 'fault')].map(({ key, state, step, reason, agreed }) => {
          const [Icon, tone] = MARKS[state]
          return (
            <li key={key} className="border-line border-t first:border-t-0">
              <button
                type="button"
                className="block w-full px-2 py-1 text-left hover:bg-hover"
                onClick={() => goToStep(store.getState(), step)}
              >
                <span className="figures flex items-center gap-1.5">
                  <Icon size={12} aria-hidden="true" className={cx('shrink-0', isStale ? 'text-ink-3' : tone)} />
                  <span className="min-w-0 flex-1 truncate">{key}</span>
                  <span className="sr-only">{texts.states[state]}</span>
                  {agreed && <span className="truncate">{formatPortValue(agreed.value, views[agreed.node]?.outputs[agreed.port])}</span>}
                </span>
                {reason && <span className="wrap-anywhere line-clamp-3 pl-4.5 text-2xs text-ink-2">{reason}</span>}
              </button>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
