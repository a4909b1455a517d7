import { toast } from '@/app/_ui/overlays/toast'
import { type Json, parameterAt } from '@/engine/core'
import { setConfig } from '../edit/config'
import type { Edit } from '../edit/nodes'
import type { EditorStore } from '../state/store'
import type { Setting } from './bindings'
import { editBoundText } from './bound-text'
import { parameterTexts } from './texts'

interface SettingChange extends Setting {
  /** Undefined resets the setting. */
  value: Json | undefined
  /** The brick’s default for the setting. */
  standard?: Json | undefined
  /** Makes the ordinary edit, if it is not `setConfig`. */
  edit?: () => Edit
}

/** Commits a change of a setting so that it keeps its parameters where that is possible, and tells the user where it is not. */
export function commitSetting(store: EditorStore, { value, standard, edit, ...setting }: SettingChange, merge: string): void {
  const { history, configure } = store.getState()
  const before = history.present
  const inText = typeof value === 'string' ? editBoundText(before, setting, value) : undefined
  // Bricks have different defaults, so a reset writes this one’s to all the settings that share the parameter.
  const written = value === undefined && parameterAt(before, setting) ? standard : value
  configure(inText ? { graph: inText } : (edit?.() ?? setConfig(before, setting.node, setting.path, written)), merge)

  const after = store.getState().history.present
  const sizeOf = (name: string) => after.meta.parameters?.find((one) => one.name === name)?.settings.length ?? 0
  const lost = before.meta.parameters?.find(({ name, settings }) => sizeOf(name) < settings.length)
  if (lost) toast.warn(parameterTexts.lost(lost.label), { id: 'parameter-lost', text: parameterTexts.lostText })
}
