'use client'
import { type NodeProps, useStore } from '@xyflow/react'
import { Ban, CirclePause } from 'lucide-react'
import { memo } from 'react'
import type { BrickLayout } from '@/app/_graph/brick-layout'
import { withInnerIds } from '@/app/_graph/instances'
import { BrickTile } from '@/app/_graph/marks/brick-icon'
import { cx } from '@/app/_ui/cx'
import { ProblemMark } from '../../show/problem-mark'
import { useEditor } from '../../state/context'
import { mostUrgent, shownProblems } from '../../state/shown-problems'
import type { Find } from '../../state/store'
import { editorTexts } from '../../texts'
import { dryRunPanelTexts } from '../../texts/dry-run-panels'
import { type BrickNode, OVERVIEW_ZOOM } from '../flow-elements'
import { BrickBody } from './brick-body'
import { BrickFooter } from './brick-footer'
import { CustomMark } from './custom-mark'
import { Port } from './port'
import { PortLabels } from './port-labels'

/** A brick on the canvas. */
export const BrickNodeView = memo(function BrickNodeView({ id, data: { brickLayout, node }, selected }: NodeProps<BrickNode>) {
  const isZoomedOut = useStore((state) => state.transform[2] < OVERVIEW_ZOOM)
  const problemKind = useEditor((state) => mostUrgent(shownProblems(state).filter(({ node }) => node === id))?.kind)
  const wiring = useEditor((state) => state.wiring)
  const searchMatch = useEditor(({ find }) => find && searchMatchOf(find, id))
  return (
    <div
      data-selected={selected || undefined}
      data-disabled={node.disabled}
      data-found={searchMatch}
      data-unknown={brickLayout.kind === 'unknown' || undefined}
      className={cx('brick', isZoomedOut && 'brick-far', problemKind === 'wrong' && !selected && 'brick-wrong')}
      style={{ width: brickLayout.width, height: brickLayout.height }}
    >
      <header className="flex h-12 items-center gap-2.5 px-2.5">
        <BrickTile name={brickLayout.icon} dashed={brickLayout.kind === 'unknown'} />
        <span className="min-w-0 flex-1">
          <span className="block truncate font-strong text-[0.78125rem] leading-tight">{brickLayout.title}</span>
          {node.disabled ? (
            <DisabledMark />
          ) : (
            !isZoomedOut &&
            brickLayout.subtitle !== '' && (
              <span className="mt-0.5 block truncate text-2xs text-ink-3 leading-tight">{brickLayout.subtitle}</span>
            )
          )}
        </span>
        {brickLayout.isCustom && <CustomMark />}
        {problemKind && <ProblemMark kind={problemKind} size={15} />}
      </header>
      {!isZoomedOut && (
        <>
          {brickLayout.portsHeight > 0 && <div className="border-line border-t" style={{ height: brickLayout.portsHeight }} />}
          <BrickBody brickLayout={brickLayout} id={id} />
          <PortLabels brickLayout={brickLayout} />
          <BrickFooter brickLayout={brickLayout} id={id} />
        </>
      )}
      <PauseMark id={id} />
      {brickLayout.ports.map((port) => (
        <Port
          key={`${port.side}${port.id}`}
          port={port}
          brick={brickLayout.title}
          hideGlyph={isZoomedOut}
          focusable={Boolean(selected)}
          highlighted={wiring?.open.has(`${id}.${port.id}`) === true && acceptsWireDirection(port.side, wiring.direction)}
          dimmed={
            wiring !== undefined &&
            !(wiring.node === id && wiring.port === port.id) &&
            !(wiring.open.has(`${id}.${port.id}`) && acceptsWireDirection(port.side, wiring.direction))
          }
        />
      ))}
    </div>
  )
})

const searchMatchOf = ({ query, ids, current }: Find, id: string) =>
  query.trim() === '' ? undefined : current === id ? 'current' : ids.has(id) ? 'match' : 'other'

const acceptsWireDirection = (side: BrickLayout['ports'][number]['side'], direction: 'from' | 'to'): boolean =>
  (direction === 'from') === (side === 'left' || side === 'top')

/** The badge of a disabled brick. */
function DisabledMark() {
  return (
    <span className="mt-0.5 flex items-center gap-1 text-2xs text-ink-2 leading-tight">
      <Ban size={11} aria-hidden="true" />
      {editorTexts.disabled}
    </span>
  )
}

/** The breakpoint marker on the corner of a brick before which dry runs pause. */
function PauseMark({ id }: { id: string }) {
  const on = useEditor(
    ({ dry: { pauses }, history }) => pauses.size > 0 && [...withInnerIds(history.present, [id])].some((one) => pauses.has(one)),
  )
  if (!on) return null
  return (
    <span title={dryRunPanelTexts.pausesHere} className="-top-2 -left-2 absolute rounded-full bg-raised text-accent">
      <CirclePause size={18} role="img" aria-label={dryRunPanelTexts.pausesHere} />
    </span>
  )
}
