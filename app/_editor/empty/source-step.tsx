'use client'
import { choicesOf, findReader, MAX_SOURCES } from '@/engine/workflow/source'
import { ConfirmSourceDialog } from '../source/confirm-source-dialog'
import { useEditor } from '../state/context'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import { addCondition } from './add-condition'
import { addSource, SOURCE_BRICKS } from './add-source'
import { findSources } from './find-sources'
import { describeGuards, refuseSource } from './source-notes'
import type { SourcePurpose } from './triggers'
import { useGuide } from './use-guide'

interface Props {
  purpose: SourcePurpose
  example?: string
  /** Receives the response on which a new source was confirmed, with the id of its reader. */
  onSample: (readerId: string, sample: string) => void
  onClose: () => void
}

const BRICKS = { bricks: SOURCE_BRICKS.map((brick) => ({ brick })) }

/** Has a source confirmed, and adds its bricks in one undo step. */
export function SourceStep({ purpose, example, onSample, onClose }: Props) {
  const graph = useEditor((state) => state.history.present)
  const guide = useGuide()
  const found = findSources(graph)
  const first = found?.sources[0]
  const reader = first && findReader(graph, first.reader.id)
  if (purpose === 'condition')
    return (
      first && (
        <ConfirmSourceDialog
          title={texts.conditionTitle}
          request={first.fetch.config}
          choices={{ format: reader?.format, ...choicesOf(first.confirmed) }}
          combine={reader?.list?.combine}
          present={{ age: true, range: true, combination: false }}
          asksCondition
          onClose={onClose}
          onConfirm={(source, sample) => {
            onClose()
            guide(BRICKS, ({ history, catalogue }) => ({
              edit: addCondition(history.present, catalogue, source, sample),
              announcement: texts.addedCondition,
            }))
          }}
        />
      )
    )
  const count = found?.values.length ?? 0
  return (
    <ConfirmSourceDialog
      title={count > 0 ? texts.title(count + 1) : undefined}
      example={count > 0 ? undefined : example}
      asksCondition={purpose === 'result'}
      offersAnother={purpose === 'value' && count + 1 < MAX_SOURCES}
      check={(source) => refuseSource(source, found)}
      onClose={onClose}
      onConfirm={(source, sample, next) => {
        // Only numbers have a median. The list of sources says so.
        const isFollowed = next === 'another' && source.confirmed.value.as === 'decimal'
        if (!isFollowed) onClose()
        guide(BRICKS, ({ history, catalogue }) => {
          const use = purpose === 'result' ? 'result' : isFollowed ? 'several' : undefined
          const edit = addSource(history.present, catalogue, { source, sample, nowMs: Date.now() }, use)
          const added = findSources(edit.graph)?.sources.at(-1)
          if (added) onSample(added.reader.id, sample)
          return { edit, announcement: texts.added(added ? describeGuards(added) : '') }
        })
      }}
    />
  )
}
