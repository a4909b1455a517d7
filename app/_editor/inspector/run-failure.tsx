'use client'
import { CircleAlert, History, RotateCw } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import type { Graph } from '@/engine/core'
import { outcomeOf } from '../canvas/nodes/brick-outcome'
import { repeatDryRun } from '../commands/dry-run'
import { useRun } from '../commands/use-run'
import { staleReason } from '../dry-run/stale-reason'
import { CompareButtons } from '../source/compare-buttons'
import { useEditor } from '../state/context'
import { dataTexts as texts } from '../texts/data'
import { same } from '../versions/same'
import { FixButtons } from './fix-buttons'

const UNREACHABLE_CODES: readonly string[] = ['http_unreachable', 'too_few_sources']

/** Why a brick failed in the last dry run, with its fixes. It stays after an edit, so that the fields below it do not jump up. */
export function RunFailure({ node }: { node: string }) {
  const { run, seenBy } = useEditor((state) => state.dry)
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const perform = useRun()
  const last = run.state === 'done' ? run : run.state === 'running' ? run.before : undefined
  if (!last) return null
  const { trace, shortfall } = outcomeOf(last, catalogue, node, seenBy)
  // An agree brick also falls short when a brick before it failed, and that brick has the fixes.
  const fault = trace?.fault ?? (shortfall && last.result.reason ? { ...last.result.reason, fixes: [] } : undefined)
  if (!fault) return null
  // A refusal is settled once its source has been confirmed again.
  const confirmedIn = ({ nodes }: Graph) => nodes.find(({ id }) => id === node)?.config.confirmed
  if (!same(confirmedIn(last.graph), confirmedIn(graph))) return null
  const stale = staleReason(last.graph, graph, node)
  // Offline, each request has its own DNS error, whose remedy blames the host name.
  const isOffline = last.result.sourceErrors?.offline && UNREACHABLE_CODES.includes(fault.code)
  const { message, remedy } = isOffline ? texts.offline : fault
  const Icon = stale ? History : CircleAlert
  return (
    <section aria-label={texts.failure} className={cx('mx-4 mb-3 rounded-2 px-2.5 pt-1 pb-2 text-xs', stale ? 'bg-hover' : 'bg-bad-soft')}>
      <div className="flex items-center gap-1.5">
        <Icon size={13} aria-hidden="true" className={cx('shrink-0', !stale && 'text-bad')} />
        <h3 className="min-w-0 flex-1 font-strong leading-tight">{stale ?? texts.failure}</h3>
        <Button
          size="sm"
          variant="ghost"
          className="-mr-1.5"
          icon={<RotateCw size={12} aria-hidden="true" />}
          busy={run.state === 'running'}
          onClick={() => perform(repeatDryRun)}
        >
          {texts.runAgain}
        </Button>
      </div>
      <p className="wrap-anywhere">{message.split('\n')[0]}</p>
      <p className="mt-1 text-ink-2 wrap-anywhere">{remedy}</p>
      {!stale && <FixButtons fixes={fault.fixes ?? []} className="mt-1.5" />}
      {!stale && <CompareButtons node={node} className="mt-1.5" />}
    </section>
  )
}
