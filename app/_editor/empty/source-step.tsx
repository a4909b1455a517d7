'use client'
import { useMemo } from 'react'
import { type Catalogue, type Graph, type GraphNode, newestBrick } from '@/engine/core'
import { choicesOf, confirmedSettings, MAX_SOURCES, sourcesIn } from '@/engine/workflow/source'
import { addNode } from '../edit/nodes'
import { addressTargetOf } from '../source/address/choose-candidates'
import { addressTexts } from '../source/address/texts'
import { ConfirmSourceDialog } from '../source/confirm-source-dialog'
import { peersOf } from '../source/list/peers'
import type { ChosenPrices } from '../source/list/put-prices'
import { putSource } from '../source/list/put-source'
import { sourceListTexts } from '../source/list/texts'
import { useEditor } from '../state/context'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import { addPrices, addSource, bricksFor, PRICE_BRICKS } from './add-source'
import { findSources } from './find-sources'
import { valueNameOf } from './guide'
import { describeGuards } from './source-notes'
import type { SourcePurpose } from './triggers'
import { useGuide } from './use-guide'
import { withExamples } from './with-examples'

const SCHEDULE = 'interval'

/** A source needs a trigger, so a workflow that begins with its source gets the usual one. */
function withSchedule(graph: Graph, catalogue: Catalogue): Graph {
  const brick = graph.nodes.length === 0 ? newestBrick(catalogue, SCHEDULE) : undefined
  return brick ? addNode(graph, brick, { x: 0, y: 0 }, withExamples(brick, {})).graph : graph
}

interface SourceStepProps {
  purpose: SourcePurpose
  example?: string
  /** The URL or address with which the user began the workflow. */
  entered?: string
  onClose: () => void
}

/** Has a source confirmed, and adds it in one undo step. */
export function SourceStep({ purpose, example, entered, onClose }: SourceStepProps) {
  const graph = useEditor((state) => state.history.present)
  const guide = useGuide()
  const found = findSources(graph)
  const peers = useMemo(() => found && peersOf(graph, found), [graph, found])
  const target = useMemo(() => addressTargetOf(found, undefined, peers), [found, peers])
  if (purpose === 'condition') return found && <ConditionStep node={found} onClose={onClose} />
  const count = found ? sourcesIn(found.config).length : 0
  function onAdd(chosen: ChosenPrices) {
    onClose()
    guide({ bricks: [SCHEDULE, ...PRICE_BRICKS].map((brick) => ({ brick })) }, ({ history, catalogue }) => ({
      edit: addPrices(withSchedule(history.present, catalogue), catalogue, chosen),
      announcement: `${addressTexts.added(chosen.candidates.length)}.`,
    }))
  }
  return (
    <ConfirmSourceDialog
      title={count > 0 ? sourceListTexts.title(count + 1) : undefined}
      example={count > 0 ? undefined : example}
      entered={entered}
      name={found ? undefined : valueNameOf(graph)}
      addresses={purpose === 'value' ? { target, onAdd } : undefined}
      peers={peers}
      asksCondition={purpose === 'result'}
      isResult={purpose === 'result'}
      // The empty canvas goes with the first source, and takes its dialog along. The guide then offers another.
      offersAnother={purpose === 'value' && entered === undefined && count + 1 < MAX_SOURCES}
      onClose={onClose}
      onConfirm={(source, sample, next, details) => {
        if (next === 'done') onClose()
        const answer = { ...details, source, sample }
        guide({ bricks: [SCHEDULE, ...bricksFor(answer)].map((brick) => ({ brick })) }, ({ history, catalogue }) => ({
          edit: addSource(withSchedule(history.present, catalogue), catalogue, answer),
          announcement: texts.added(describeGuards(source)),
        }))
      }}
    />
  )
}

/** Asks for the condition of each source that has none, one after another. */
function ConditionStep({ node, onClose }: { node: GraphNode; onClose: () => void }) {
  const graph = useEditor((state) => state.history.present)
  const guide = useGuide()
  const [first, next] = sourcesIn(confirmedSettings(graph, node)).flatMap((source, entry) =>
    source && !source.confirmed.when ? [{ ...source, entry }] : [],
  )
  if (!first) return null
  return (
    <ConfirmSourceDialog
      key={first.entry}
      title={texts.conditionTitle(first.name)}
      request={first.request}
      choices={{ format: first.format, ...choicesOf(first.confirmed) }}
      combine={first.combine}
      guards={first.guards}
      invert={first.invert}
      peers={peersOf(graph, node, first.entry)}
      asksCondition
      onClose={onClose}
      onConfirm={(source, sample, _, { invert, maxSpreadAbs }) => {
        if (!next) onClose()
        guide({ bricks: [] }, ({ history }) => ({
          edit: { graph: putSource(history.present, node.id, { ...source, invert, maxSpreadAbs }, sample, first.entry) },
          announcement: texts.addedCondition,
        }))
      }}
    />
  )
}
