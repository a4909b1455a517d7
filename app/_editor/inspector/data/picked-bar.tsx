'use client'
import { ClipboardCopy, Copy } from 'lucide-react'
import { useSyncExternalStore } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { toast } from '@/app/_ui/overlays/toast'
import { pathText } from '@/bricks/kit'
import { useEditorStore } from '../../state/context'
import { dataTexts } from '../../texts/data'
import { useFormEnvironment } from '../form-environment'
import type { ValueLocation } from '../value-location'
import { nameOf } from './field-row'

const subscribeToNothing = () => () => undefined

/** The field that a clicked value goes into; undefined while there is none. */
export function useTarget() {
  const { targets } = useFormEnvironment()
  return useSyncExternalStore(
    targets?.subscribe ?? subscribeToNothing,
    () => targets?.get(),
    () => undefined,
  )
}

/** Copies the path or the value of the selected row. */
export function PickedBar({ valueLocation, value }: { valueLocation: ValueLocation; value: unknown }) {
  const store = useEditorStore()
  async function copy(text: string, what: string) {
    try {
      await navigator.clipboard.writeText(text)
      store.getState().announce(dataTexts.copied(what))
      toast.ok(dataTexts.copied(what))
    } catch {
      // The browser may deny clipboard access. The value is visible and can still be selected by hand.
      toast.bad(dataTexts.copyFailed)
    }
  }
  return (
    <div className="mt-2 flex flex-wrap items-center gap-1 border-line border-t pt-2">
      <span className="figures w-full truncate text-2xs text-ink-3" title={nameOf(valueLocation)}>
        {valueLocation.port} {pathText(valueLocation.path)}
      </span>
      <Button
        size="sm"
        variant="ghost"
        icon={<Copy size={12} aria-hidden="true" />}
        onClick={() => copy(pathText(valueLocation.path), dataTexts.path)}
      >
        {dataTexts.copyPath}
      </Button>
      <Button
        size="sm"
        variant="ghost"
        icon={<ClipboardCopy size={12} aria-hidden="true" />}
        onClick={() => copy(typeof value === 'string' ? value : (JSON.stringify(value, null, 2) ?? ''), dataTexts.valueWord)}
      >
        {dataTexts.copyValue}
      </Button>
    </div>
  )
}
