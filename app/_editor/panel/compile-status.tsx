'use client'
import { CircleCheck } from 'lucide-react'
import { useMemo } from 'react'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { shortenId } from '../../_ui/format'
import { reachOf } from '../edit/reach'
import { useEditor, useEditorStore } from '../state/context'
import { nextStepOf } from '../state/shown-problems'
import { useBundleId } from '../state/use-bundle-id'
import { editorTexts } from '../texts'

/** Once the graph compiles and needs no further step, shows its bundle id and what the bundle may access. */
export function CompileStatus() {
  const { result } = useEditor((state) => state.compiled)
  const bundleId = useBundleId()
  const hasNextStep = useEditor((state) => nextStepOf(state) !== undefined)
  const store = useEditorStore()
  // This is recomputed only after a new compile result, because moving a brick cannot change what the graph accesses.
  const reach = useMemo(() => {
    const { history, catalogue } = store.getState()
    return reachOf(history.present, catalogue, result.compiled?.permissions)
  }, [store, result])
  if (hasNextStep) return null
  return (
    <span className="flex items-center gap-4 whitespace-nowrap">
      {result.ok && (
        <span className="flex items-center gap-1.5">
          <CircleCheck size={13} aria-hidden="true" className="text-ok" />
          {editorTexts.compiles}
        </span>
      )}
      {bundleId ? (
        <span className="flex items-center">
          <span data-testid="bundle-id" data-bundle-id={bundleId} title={bundleId} className="figures">
            {shortenId(bundleId, 12, 4)}
          </span>
          <CopyButton text={bundleId} label={editorTexts.copyBundleId} className="-my-1 text-ink-3" />
        </span>
      ) : (
        result.compiled && <Skeleton className="h-3 w-36" />
      )}
      {result.ok && <span title={result.compiled?.permissions.hosts.join(', ')}>{editorTexts.hosts(reach.hosts)}</span>}
      {result.ok && reach.chains > 0 && <span>{editorTexts.chains(reach.chains)}</span>}
    </span>
  )
}
