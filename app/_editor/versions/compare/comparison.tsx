'use client'
import { useMemo, useState } from 'react'
import { EmptyState } from '@/app/_ui/layout/empty-state'
import type { Graph } from '@/engine/core'
import { cx } from '../../../_ui/cx'
import { compileGraph } from '../../state/compiled'
import { useEditor } from '../../state/context'
import { versionPanelTexts } from '../../texts/version-panel'
import { diffGraphs } from '../diff/diff-graphs'
import { type Change, createBrickNamer, listChanges, type Sign } from '../diff/diff-words'
import { ChangeList } from './change-list'
import { DiffFlow } from './diff-flow'
import { compileUnion, marksOf, openGroups, unionGraph, withoutDiagnostics } from './union-graph'

const NOTHING: readonly string[] = []
const SIGNS: readonly Sign[] = ['added', 'removed', 'changed', 'moved']

interface Props {
  before: Graph
  after: Graph
  view: 'overlay' | 'sides'
  /** Changes that the graphs do not show, listed first. */
  more?: readonly Change[]
}

/** Shows how two graphs differ, as a list of changes and on a canvas. */
export function Comparison({ before, after, view, more }: Props) {
  const texts = versionPanelTexts
  const catalogue = useEditor((state) => state.catalogue)
  const announce = useEditor((state) => state.announce)
  const [chosen, setChosen] = useState<string>()
  const diff = useMemo(() => diffGraphs(before, after), [before, after])
  const changes = useMemo(
    () => [...(more ?? []), ...listChanges(diff, createBrickNamer(catalogue, before, after))],
    [more, diff, catalogue, before, after],
  )
  const marks = useMemo(() => marksOf(diff), [diff])
  const focusedNodeIds = changes.find(({ key }) => key === chosen)?.bricks ?? NOTHING
  const panes = useMemo(
    () =>
      view === 'overlay'
        ? [{ name: texts.overlay, graph: unionGraph(before, after), compiled: compileUnion(before, after, catalogue) }]
        : [
            { name: texts.before, graph: openGroups(before), compiled: withoutDiagnostics(compileGraph(before, catalogue)) },
            { name: texts.after, graph: openGroups(after), compiled: withoutDiagnostics(compileGraph(after, catalogue)) },
          ],
    [view, before, after, catalogue],
  )
  return (
    <div className="flex min-h-0 flex-1 flex-col md:flex-row">
      <div className="flex min-h-0 flex-col border-line max-md:max-h-[45%] max-md:border-b md:w-84 md:shrink-0 md:border-r">
        {changes.length === 0 ? (
          <EmptyState title={texts.noChanges} text={texts.noChangesText} />
        ) : (
          <>
            <ul
              aria-label={texts.changes(changes.length)}
              className="flex flex-wrap gap-x-3 gap-y-1 border-line border-b px-4 py-2 text-2xs text-ink-2"
            >
              {SIGNS.map((sign) => [sign, changes.filter((change) => change.sign === sign).length] as const)
                .filter(([, n]) => n > 0)
                .map(([sign, n]) => (
                  <li key={sign}>
                    <span aria-hidden="true">{texts.signs[sign]}</span> {texts.legend[sign]} <span className="figures">{n}</span>
                  </li>
                ))}
            </ul>
            <div className="min-h-0 overflow-y-auto">
              <ChangeList
                changes={changes}
                chosen={chosen}
                onChoose={({ key, text }) => {
                  setChosen(chosen === key ? undefined : key)
                  if (chosen !== key) announce(text)
                }}
              />
            </div>
          </>
        )}
      </div>
      <div className={cx('grid min-h-0 min-w-0 flex-1 bg-canvas', panes.length > 1 && 'md:grid-cols-2 max-md:grid-rows-2')}>
        {panes.map(({ name, graph, compiled }, at) => (
          <div
            key={`${view} ${name}`}
            className={cx('relative min-h-0 min-w-0', at > 0 && 'border-line-strong max-md:border-t-4 md:border-l-4')}
          >
            {panes.length > 1 && (
              <p className="absolute top-2 left-3 z-10 rounded-1 border border-line bg-raised px-1.5 font-medium text-2xs text-ink-2">
                {name}
              </p>
            )}
            <DiffFlow graph={graph} compiled={compiled} marks={marks} focusedNodeIds={focusedNodeIds} label={texts.graphLabel(name)} />
          </div>
        ))}
      </div>
    </div>
  )
}
