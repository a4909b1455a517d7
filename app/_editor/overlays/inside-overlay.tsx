'use client'
import { lazyComponent } from '../../_ui/lazy-component'
import { useEditor } from '../state/context'

const CustomInside = lazyComponent(() => import('../custom/inside/custom-inside').then(({ CustomInside }) => CustomInside), { rare: true })

/** Shows the inside of a custom brick while it is open. The editor and the read-only preview both have it. */
export function InsideOverlay() {
  return useEditor(({ overlay }) => overlay?.kind === 'custom-inside') ? <CustomInside /> : null
}
