'use client'
import { Button } from '@/app/_ui/controls/button'
import { Window } from '@/app/_ui/overlays/window'
import { startDryRun } from '../dry-run/lazy-run-dry'
import { useEditor, useEditorStore } from '../state/context'
import { Notice } from './notice'
import { sourceTexts as texts } from './texts'

/** Offers the dry run that gives a brick its input. */
export function InputMissing({ node, onClose }: { node: string; onClose: () => void }) {
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const error = useEditor((state) => state.compiled.result.diagnostics.find(({ severity }) => severity === 'error'))
  const failure = run.state === 'failed' ? run : run.state === 'done' && !run.result.ok ? run.result.reason : undefined
  return (
    <Window title={texts.title} text={texts.reader.needsInput} onClose={onClose}>
      {error && (
        <Notice tone="bad" title={texts.reader.fixFirst}>
          {error.message}
        </Notice>
      )}
      {!error && failure && (
        <Notice tone="bad">
          {failure.message} {failure.remedy}
        </Notice>
      )}
      <Button
        variant="primary"
        className="self-end"
        busy={run.state === 'running'}
        disabledReason={error && texts.reader.fixFirst}
        onClick={() => startDryRun(store, { kind: 'to', node })}
      >
        {texts.reader.run}
      </Button>
    </Window>
  )
}
